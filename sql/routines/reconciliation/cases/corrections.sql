-- After a booking, the merchant's view of a payment, refund or withdrawal is corrected to match the ledger. Its stored
-- state stays.

-- Corrects the payment or the withdrawal of a case after a posting for it.
create or replace function tekil.correct_case(of_case bigint, corrected_by text, announces boolean default true) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    perform case when c.operation_id is null then tekil.correct_withdrawal(c.subject, corrected_by, announces)
                 else tekil.correct_payment(c.operation_id, corrected_by, announces) end
       from tekil.reconciliation_case c where c.case_id = of_case;
end
$$;

-- Brings the corrections of a payment and its refunds, and its invoice, in line with the ledger, and notifies the merchant.
create or replace function tekil.correct_payment(id uuid, corrected_by text, announces boolean default true) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    paid constant tekil.payment := (select p from tekil.payment p where p.operation_id = id and p.completed_at is not null for no key update);
    moved bigint := tekil.moved_minor(id);
    refund tekil.refund;
    change tekil.change_row;
begin
    if paid.operation_id is null then
        return;
    elsif paid.status = 'Failed' then
        -- It can have no refund or dispute that the merchant sees, so those lower its amount.
        select least(coalesce(moved, 0), tekil.credited_minor(paid) + coalesce(sum(e.amount_minor), 0)) into moved
          from tekil.case_booking b join tekil.ledger_entry e using (transaction_id) where b.operation_id = id and e.account_id = paid.collection_account_id;
    end if;
    if tekil.add_correction(id, paid.status, coalesce(paid.captured_minor, paid.amount_minor) + tekil.resolved_excess(id), moved, paid.currency, corrected_by) then
        if moved > 0 then
            insert into tekil.business_identity values (paid.merchant_id, paid.invoice_id, paid.payment_type, id)
            on conflict on constraint business_identity_pkey do update set operation_id = id; -- a later payment's failure must not free it
        else
            delete from tekil.business_identity b where b.merchant_id = paid.merchant_id and b.invoice_id = paid.invoice_id collate "C"
               and b.payment_type = paid.payment_type collate "C" and b.operation_id = id;
            insert into tekil.business_identity
            select o.merchant_id, o.invoice_id, o.payment_type, o.operation_id from tekil.payment o
             where (o.merchant_id, o.invoice_id, o.payment_type) = (paid.merchant_id, paid.invoice_id, paid.payment_type)
               and coalesce((tekil.current_correction(o.operation_id)).outcome, o.status) <> 'Failed' order by o.completed_at limit 1
            on conflict do nothing;
        end if;
        perform tekil.announce_payment(id, 'Corrected', clock_timestamp()) where announces;
    end if;
    for refund in select * from tekil.refund f where f.operation_id = id and f.completed_at is not null and f.charge_reference is null
                   order by f.created_at loop
        continue when not tekil.add_correction(refund.refund_id, refund.status, refund.amount_minor, tekil.moved_minor(refund.refund_id),
            refund.currency, corrected_by, booked_refund => (
                select f.refund_id from tekil.case_booking b join tekil.refund f using (refund_id)
                 where b.operation_id = id and b.movement = 'late refund ' || refund.refund_id and f.reversed_at is null order by b.sequence limit 1));
        continue when not announces;
        update tekil.payment p set message_sequence = p.message_sequence + 1 where p.operation_id = id
        returning 'Refund', id, 'Corrected', p.message_sequence, tekil.with_correction(tekil.refund_json(refund), refund.refund_id)
             into change.subject, change.owner_id, change.message, change.sequence, change.body;
        perform tekil.record_changes(array[change], null, clock_timestamp());
    end loop;
end
$$;

-- Brings a withdrawal's correction in line with the ledger, and notifies the merchant.
create or replace function tekil.correct_withdrawal(id uuid, corrected_by text, announces boolean default true) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    w constant tekil.withdrawal := (select x from tekil.withdrawal x where x.withdrawal_id = id and x.completed_at is not null for no key update);
    moved constant bigint := tekil.withdrawn_minor(id);
begin
    if w.withdrawal_id is null then
        return;
    end if;
    if tekil.add_correction(id, case when w.returned_at is null then w.status else 'Returned' end, w.amount_minor, moved, w.currency, corrected_by,
                            w.returned_at is not null and moved < w.amount_minor) then
        perform tekil.note_withdrawal(w, 'Corrected', null, null, clock_timestamp()) where announces;
    end if;
end
$$;

-- Stores an object's outcome if that differs from its latest correction, or else from its status. Returns whether it did.
-- An outcome that moved nothing has the original amount.
create or replace function tekil.add_correction(id uuid, status text, original_minor bigint, moved_minor bigint, currency text,
    corrected_by text, is_returned boolean default false, booked_refund uuid default null) returns boolean
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    latest constant tekil.correction := tekil.current_correction(id);
    outcome constant text := case when is_returned then 'Returned' when moved_minor > 0 then 'Completed' else 'Failed' end;
    minor constant bigint := case outcome when 'Completed' then moved_minor else original_minor end;
begin
    insert into tekil.correction
    select id, coalesce(latest.sequence, 0) + 1, outcome, minor, currency, booked_refund, corrected_by, clock_timestamp()
     where (outcome, minor) <> (coalesce(latest.outcome, status), coalesce(latest.amount_minor, original_minor))
       and (latest.outcome is not null or not is_returned); -- a plain return is no correction
    return found;
end
$$;

-- The correction of a payment, refund or withdrawal that counts, or null.
create or replace function tekil.current_correction(id uuid) returns tekil.correction
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    return (select c from tekil.correction c where c.object_id = id order by c.sequence desc limit 1);
end
$$;

-- An object's JSON with its latest correction, if it has one. Stored responses never get it.
create or replace function tekil.with_correction(body text, id uuid) returns text
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    return coalesce((
        select left(body, -1) || ',"correction":{"outcome":"' || c.outcome || '","amount":"' || tekil.amount_text(c.amount_minor, u.exponent)
               || '","at":"' || tekil.utc_text(c.at) || coalesce('","bookedRefundId":"' || c.booked_refund_id, '') || '"}}'
          from tekil.correction c join tekil.currency u on u.code = c.currency
         where c.object_id = id order by c.sequence desc limit 1), body);
end
$$;
grant execute on function tekil.with_correction to tekil_engine;

-- What the ledger says that the provider has moved for a payment, refund or withdrawal, with everything that operators have booked.
-- Null if nothing was ever posted for it. A booking in another currency leaves the amount as it was.
create or replace function tekil.moved_minor(id uuid) returns bigint
    language plpgsql stable security definer
    set search_path = pg_catalog
as $$
declare
    own record;
    booked bigint;
begin
    select id as payment_id, p.currency, case p.status when 'Completed' then coalesce(p.captured_minor, p.amount_minor) + tekil.resolved_excess(id)
                                               else tekil.late_charge_minor(id) end as minor
      into own from tekil.payment p where p.operation_id = id;
    if not found then
        select f.operation_id as payment_id, f.currency,
               case when f.reversed_at is not null then 0 when f.status = 'Completed' then f.amount_minor end as minor
          into own from tekil.refund f where f.refund_id = id;
    end if;
    if not found then
        return (select tekil.withdrawn_minor(id) from tekil.withdrawal_posting p where p.withdrawal_id = id limit 1);
    end if;
    select sum(case when f.reversed_at is not null then 0 when id = own.payment_id then b.amount_minor else -b.amount_minor end) into booked
      from tekil.case_booking b left join tekil.refund f on f.refund_id = b.refund_id
     where b.operation_id = own.payment_id and b.movement in ('amount ' || id, 'decline ' || id, 'late refund ' || id)
       and not exists (select from tekil.case_booking o where o.operation_id = b.operation_id and o.movement = b.movement and o.currency <> own.currency);
    return coalesce(own.minor + booked, own.minor, booked);
end
$$;
grant execute on function tekil.moved_minor to tekil_engine;

-- What a payment has credited to its account before any correction. A Failed one has what operators moved there of its late charge.
create or replace function tekil.credited_minor(paid tekil.payment) returns bigint
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    return case paid.status when 'Completed' then coalesce(paid.captured_minor, paid.amount_minor) else (
        select coalesce(sum(e.amount_minor), 0) from tekil.action_request q join tekil.ledger_entry e on e.transaction_id = q.request_id
         where q.operation_id = paid.operation_id and q.kind = 'move_suspense' and e.account_id = paid.collection_account_id) end;
end
$$;

-- The first charge of a Failed payment, once it is booked. Revisions concern that one; any further charge is a duplicate.
create or replace function tekil.late_charge_minor(id uuid) returns bigint
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    return (select coalesce(r.amount_minor, p.amount_minor) from tekil.case_report r join tekil.payment p on p.operation_id = id
             where r.kind = 'late_capture' and r.subject = id and r.currency = p.currency
               and exists (select from tekil.case_booking b where b.case_id = r.case_id) order by r.at, r.truth limit 1);
end
$$;

-- How many postings operators have booked for a payment and its refunds, or for a withdrawal.
create or replace function tekil.booking_count(id uuid) returns bigint
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    return (select count(*) from tekil.case_booking b where b.operation_id = id)
         + (select count(*) from tekil.withdrawal_posting p where p.withdrawal_id = id and p.transaction_id <> id);
end
$$;
grant execute on function tekil.booking_count to tekil_engine;

-- For the upgrade: an open case of an earlier release gets its hold, and a booked one its correction, without a message.
create or replace function tekil.adopt_case(of_case bigint) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    perform tekil.correct_case(of_case, 'upgrade', false) where exists (select from tekil.case_booking b where b.case_id = of_case);
    perform tekil.review_holds(array[of_case]);
end
$$;
