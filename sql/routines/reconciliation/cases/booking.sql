-- The action book_difference posts a case's difference and closes the case.

-- The effect of book_difference. A case is booked whole. Approval limits apply to the largest total of one currency.
create or replace function tekil.preview_booking(object_id text, amount_minor bigint) returns tekil.action_look
    language plpgsql stable
    set search_path = pg_catalog
    set jit = off
as $$
declare
    look tekil.action_look;
    c tekil.reconciliation_case;
    entries tekil.effect_preview[];
    bookings jsonb;
begin
    select * into c from tekil.reconciliation_case x where x.case_id = case when object_id ~ '^[0-9]{1,18}$' then object_id::bigint end;
    if not found then
        look.code := 'no_such_object';
        return look;
    end if;
    look.object_id := c.case_id::text;
    look.operation_id := (select p.operation_id from tekil.payment p where p.operation_id = c.operation_id);
    look.object_version := (select count(*) from tekil.reconciliation_case_fact f where f.case_id = c.case_id);
    look.facts := jsonb_build_object('kind', c.kind, 'state', c.state);
    if c.kind = 'dispute_contradicted' then
        select e.amount_minor, e.currency, e.warnings, e.code, e.effect || jsonb_build_object('caseKind', c.kind, 'bookings',
                   jsonb_build_array(jsonb_build_object('kind', 'chargeback', 'amountMinor', -e.amount_minor, 'currency', e.currency)))
          into look.amount_minor, look.currency, look.warnings, look.code, look.effect
          from tekil.contradicted_disputes(c) d, tekil.preview_dispute_entry(c.operation_id::text, d.amount_minor, d.entry) e
         where c.state = 'open' limit 1;
        look.code := case when not found then 'object_state' when amount_minor <> look.amount_minor then 'amount_invalid' else look.code end;
        return look;
    end if;
    select array_agg(row (null, 'entry', b.ordinality * 2 + s.line, case when s.account ~ '^[0-9]' then s.account::bigint end,
                          s.sign * abs((b.m).amount_minor), (b.m).currency, null, jsonb_build_object('purpose', s.account))::tekil.effect_preview),
           jsonb_agg(jsonb_build_object('kind', (b.m).kind, 'amountMinor', (b.m).amount_minor, 'currency', (b.m).currency,
               'providerReference', (b.m).reference) order by b.ordinality) filter (where s.sign = 1),
           case when bool_or((b.m).kind <> 'adjustment' and s.account = 'suspense') then '["uses_suspense"]' else '[]' end::jsonb
      into entries, bookings, look.warnings
      from tekil.booking_effect(c) with ordinality b
     cross join lateral (values (-1, b.debit, -1), (0, b.credit, 1)) s (line, account, sign)
     where c.state = 'open';
    select sum(e.amount_minor), e.currency into look.amount_minor, look.currency
      from unnest(entries) e join tekil.currency u on u.code = e.currency where e.amount_minor > 0
     group by e.currency, u.exponent order by sum(e.amount_minor) / 10::numeric ^ u.exponent desc, e.currency limit 1;
    if bookings @> '[{"kind":"reversal"}]' and (
           exists (select from tekil.refund r where r.operation_id = c.operation_id and r.status = 'Completed' and r.reversed_at is null
                      and bookings @> jsonb_build_array(jsonb_build_object('amountMinor', -r.amount_minor)))
           or exists (select from tekil.reconciliation_case o
                       where o.operation_id = c.operation_id and o.kind in ('duplicate_charge', 'amount_mismatch'))) then
        look.warnings := look.warnings || '["similar_movement"]';
    end if;
    look.warnings := look.warnings || tekil.owed_warning(c, 'refund_stays_due') || tekil.booking_warnings(c)
        || tekil.debt_warning(entries || tekil.held_entries(c.case_id));
    look.code := case when entries is null then 'object_state' when preview_booking.amount_minor <> look.amount_minor then 'amount_invalid' end;
    look.effect := tekil.effect_json(entries) || jsonb_build_object('before', jsonb_build_object('case', 'open'),
        'after', jsonb_build_object('case', 'resolved'), 'caseKind', c.kind, 'bookings', bookings);
    return look;
end
$$;

-- What booking a case posts: one transaction of two entries per movement. An account is an id, or the purpose of a system
-- account, which may not exist yet. Suspense stands in for a closed account; an open one owes what it lacks.
--   adjustment      clearing against suspense          reversal        collection to payer, as any refund
--   chargeback      collection to clearing             refund_failure  the refund's entries, reversed
-- A withdrawal's adjustment is between clearing and its own account, and so is a payment's as far as tekil.account_share says.
-- That account gives up at most what is left of the payment, and suspense takes the rest.
create or replace function tekil.booking_effect(c tekil.reconciliation_case)
    returns table (m tekil.movement, debit text, credit text)
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    paid tekil.payment;
    refundable bigint;
    in_suspense bigint;
    owner constant tekil.payment := (select p from tekil.payment p where p.operation_id = c.operation_id);
    movements constant tekil.movement[] := array(select x from tekil.case_movements(c) x where x.amount_minor <> 0 order by x.movement, x.currency);
    whole bigint;
    share bigint;
    revised bigint := 0;
    shared bigint := 0;
    remaining bigint := tekil.left_minor(owner);
begin
    select * into paid from tekil.payment p where p.operation_id = c.operation_id and p.status = 'Completed';
    paid.charged_back_minor := 0; -- the provider has made this refund, whatever becomes of a dispute
    refundable := (tekil.payment_cost(paid)).refundable_minor;
    select coalesce(sum(b.amount_minor), 0) + tekil.resolved_excess(c.operation_id) into in_suspense
      from tekil.case_booking b where b.operation_id = c.operation_id and b.currency = paid.currency
       and (b.kind = 'adjustment' or exists (select from tekil.refund r where r.refund_id = b.refund_id and r.charge_reference is not null))
       and not (b.movement like 'refund %' and b.amount_minor > 0)
       and not exists (select from tekil.ledger_entry e where e.transaction_id = b.transaction_id and e.account_id = paid.collection_account_id);
    foreach m in array movements loop
        -- The return of an excess or of an extra charge, and a conversion, are not the account's.
        share := case when c.kind = 'unexpected_refund' and m.amount_minor < 0 and (m.kind = 'adjustment' or -m.amount_minor <= in_suspense)
                        or c.kind = 'unexpected_refund' and m.movement not like '% of %'
                        or exists (select from unnest(movements) x where x.movement = m.movement and x.currency <> m.currency) then 0 end;
        -- A refund of exactly the excess in suspense returns that excess, and is no refund of the payment.
        if m.kind = 'reversal' and (m.currency = paid.currency and -m.amount_minor between 1 and refundable
                                    and (-m.amount_minor <> in_suspense or m.movement like 'late refund %')) is not true then
            m.kind := 'adjustment';
            in_suspense := in_suspense + m.amount_minor;
        end if;
        whole := m.amount_minor;
        share := coalesce(share, (select tekil.account_share(owner, m, revised, shared) from tekil.account a
                                   where a.account_id = owner.collection_account_id and a.status = 'open'), 0);
        if m.kind = 'adjustment' then
            share := greatest(share, -remaining);
        end if;
        remaining := greatest(0, remaining + case when m.kind in ('reversal', 'refund_failure') then whole else share end);
        revised := revised + whole;
        shared := shared + share;
        if share <> 0 then
            m.amount_minor := share;
            select case when owner.source <> 'account' or owner.status = 'Failed' then 'clearing'
                        when a.status = 'open' then a.account_id::text else 'suspense' end
              into credit from tekil.account a where a.account_id = owner.account_id;
            debit := case when share < 0 then owner.collection_account_id::text else credit end;
            credit := case when share < 0 then credit else owner.collection_account_id::text end;
            return next;
            m.amount_minor := whole - share;
            continue when m.amount_minor = 0;
        end if;
        debit := case when m.amount_minor > 0 then 'clearing' end;
        credit := case when m.amount_minor < 0 then 'clearing' end;
        if c.kind in ('withdrawal_mismatch', 'withdrawal_contradicted') then
            select coalesce(debit, w.account_id::text), coalesce(credit, w.account_id::text) into debit, credit
              from tekil.withdrawal w where w.withdrawal_id = c.subject;
        elsif m.kind = 'reversal' then
            refundable := refundable + m.amount_minor;
            debit := paid.collection_account_id;
            credit := paid.account_id;
        elsif m.kind = 'refund_failure' then
            select min(e.account_id) filter (where e.amount_minor > 0), min(e.account_id) filter (where e.amount_minor < 0)
              into debit, credit from tekil.ledger_entry e where e.transaction_id = m.refund_id;
        elsif m.kind = 'chargeback' and m.amount_minor < 0 and m.currency = paid.currency then
            -- The merchant never received an extra charge, so its chargeback is debited to suspense.
            debit := case when m.movement = 'chargebacks ' || paid.operation_id then paid.collection_account_id end;
        elsif m.kind = 'chargeback' and m.amount_minor > 0 then
            select e.account_id into credit from tekil.case_booking b join tekil.ledger_entry e using (transaction_id, currency)
             where b.provider_id = c.provider_id and b.movement = m.movement and b.currency = m.currency
               and b.amount_minor < 0 and e.amount_minor < 0 order by b.sequence desc limit 1;
            credit := coalesce(credit, case when m.movement = 'chargebacks ' || paid.operation_id and m.currency = paid.currency
                                            then paid.collection_account_id::text end);
        end if;
        if debit <> 'clearing' then
            debit := (select a.account_id from tekil.account a where a.account_id = debit::bigint and a.status = 'open');
        end if;
        if credit <> 'clearing' then
            credit := (select a.account_id from tekil.account a where a.account_id = credit::bigint and a.status = 'open');
        end if;
        debit := coalesce(debit, 'suspense');
        credit := coalesce(credit, 'suspense');
        return next;
    end loop;
end
$$;

-- The part of an adjustment that the payment's own account pays or receives; suspense takes the rest. `before_minor` and `shared_minor`
-- are what this booking's earlier movements add to the charge and to the account.
-- The account loses what the provider did not charge, but never gains an excess. It pays for what the provider really refunded,
-- and for the chargeback of a late charge that it was given.
-- Of a payment from an account, only a decline has a clear owner. Earlier releases posted everything to suspense, which gets that back.
-- Of a movement that suspense has shared, the account gets back only its own part.
create or replace function tekil.account_share(paid tekil.payment, m tekil.movement, before_minor bigint, shared_minor bigint) returns bigint
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    own constant text[] := array['decline ' || paid.operation_id, 'amount ' || paid.operation_id];
    credited constant bigint := tekil.credited_minor(paid);
    charged constant bigint := tekil.moved_minor(paid.operation_id) + before_minor;
    is_from_account constant boolean := paid.source = 'account' and paid.status = 'Completed';
    borne bigint;
    used_suspense boolean;
begin
    if ((m.kind = 'adjustment' or m.kind = 'chargeback' and paid.status = 'Failed')
        and m.currency = paid.currency and (not is_from_account or m.movement = own[1])) is not true then
        return 0;
    end if;
    select coalesce(-sum(e.amount_minor), 0) - shared_minor, bool_or(e.amount_minor is null) into borne, used_suspense
      from tekil.case_booking b left join tekil.ledger_entry e on e.transaction_id = b.transaction_id and e.account_id = paid.collection_account_id
     where b.operation_id = paid.operation_id and (b.movement = m.movement or own @> array[m.movement, b.movement]);
    if m.movement = any (own) then
        return case when charged + m.amount_minor = 0 and m.amount_minor < 0 and is_from_account then borne - credited
                    when is_from_account then borne
                    else least(least(credited, charged + m.amount_minor) - least(credited, charged), borne) end;
    end if;
    return case when credited > 0 and m.movement ~ 'refund |^amount |^returned |chargebacks ' and not exists (
                     select from tekil.refund f where f.operation_id = paid.operation_id and f.charge_reference is not null
                        and strpos(m.movement, f.refund_id::text) > 0)
                then case when used_suspense then greatest(0, least(m.amount_minor, borne)) else m.amount_minor end else 0 end;
end
$$;

-- Warns that a correction may take the same money twice, may concern another attempt, or that its invoice or reference has been used again.
create or replace function tekil.booking_warnings(c tekil.reconciliation_case) returns jsonb
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    paid constant tekil.payment := (select p from tekil.payment p where p.operation_id = c.operation_id and p.status = 'Completed');
    revision constant bigint := (select sum(m.amount_minor) from tekil.case_movements(c) m where m.movement ~ '^(decline|withdrawal) ');
begin
    return to_jsonb(array_remove(array[
        case when revision < 0 and paid.refunded_minor + paid.refund_held_minor + paid.charged_back_minor > 0
               or c.kind in ('unexpected_refund', 'chargeback') and tekil.moved_minor(paid.operation_id) = 0 then 'taken_twice' end,
        case when revision < 0 and tekil.charge_reference(c.subject, c.facts ->> 'providerReference') <> paid.provider_reference then 'other_reference' end,
        case when revision > 0 and exists (select from tekil.payment o where (o.merchant_id, o.invoice_id, o.payment_type)
                      = (paid.merchant_id, paid.invoice_id, paid.payment_type) and o.created_at > paid.created_at and o.status <> 'Failed')
               or revision < 0 and exists (select from tekil.withdrawal w join tekil.withdrawal o using (merchant_id, reference)
                      where w.withdrawal_id = c.subject and o.withdrawal_id <> c.subject and o.status <> 'Failed') then 'paid_twice' end], null));
end
$$;

-- Posts an approved book_difference and closes its case, along with any case that reports the same movements.
create or replace function tekil.run_booking(held tekil.action_request, posted_by text) returns tekil.action_run
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    c tekil.reconciliation_case;
    booking record;
    m tekil.movement;
    accounts bigint[];
    id uuid;
    day date;
begin
    select * into c from tekil.reconciliation_case x where x.case_id = held.object_id::bigint;
    if c.kind = 'dispute_contradicted' then
        select d.amount_minor, d.entry into held.amount_minor, held.evidence from tekil.contradicted_disputes(c) d limit 1;
        return tekil.run_dispute_entry(held, posted_by);
    end if;
    perform tekil.release_hold(c.case_id);
    -- One snapshot for the postings and the approved entries, because balances and other cases are not locked yet.
    for booking in
        select b.*, (select (tekil.preview_booking(held.object_id, null)).effect = held.effect - 'contraryEvidence' - 'isRetracted') as is_approved,
               (select count(*) + 1 from tekil.case_booking x where x.provider_id = c.provider_id and x.movement = (b.m).movement)
                   + row_number() over (partition by (b.m).movement) - 1 as sequence
          from tekil.booking_effect(c) b order by (b.m).line_id nulls last, (b.m).amount_minor < 0
    loop
        m := booking.m;
        accounts := array(select case when s.account ~ '^[0-9]' then s.account::bigint
                                      else tekil.system_account(s.account, m.currency, case s.account when 'clearing' then c.provider_id end) end
                            from unnest(array[booking.debit, booking.credit]) s (account));
        id := gen_random_uuid();
        if m.kind = 'reversal' then
            -- The provider's id for the refund is kept, so that later events and lines find it.
            if not exists (select from tekil.refund r where r.refund_id = m.refund_id)
               and not exists (select from tekil.payment p where p.operation_id = m.refund_id) then
                id := coalesce(m.refund_id, id);
            end if;
            m.refund_id := id;
        elsif m.kind <> 'refund_failure' then
            m.refund_id := null;
        end if;
        if not booking.is_approved then
            raise exception 'the case or an account changed while it was being booked' using errcode = 'P0001';
        end if;
        day := tekil.case_day(c, m.line_id);
        perform tekil.post_or_owe(id, m.kind, accounts[1], accounts[2], abs(m.amount_minor), posted_by, held.operation_id,
                                  coalesce(m.refund_id, held.operation_id, c.subject), day);
        if m.refund_id is not null then
            perform tekil.record_booked_refund(c, m, accounts[1], posted_by);
        end if;
        insert into tekil.case_booking (provider_id, movement, sequence, case_id, request_id, transaction_id, kind, operation_id,
            refund_id, line_id, reference, amount_minor, currency, source_date)
        values (c.provider_id, m.movement, booking.sequence, c.case_id, held.request_id, id, m.kind, held.operation_id,
            m.refund_id, m.line_id, m.reference, m.amount_minor, m.currency, day);
    end loop;
    if not found then
        return row ('stale', 'object_state', '{}')::tekil.action_run;
    end if;
    update tekil.reconciliation_case x set state = 'resolved', resolved_at = clock_timestamp() where x.case_id = c.case_id;
    perform tekil.correct_case(c.case_id, posted_by);
    perform tekil.review_cases(array(
        select x.case_id from tekil.reconciliation_case x
         where x.state = 'open' and x.provider_id = c.provider_id
           and (x.operation_id = c.operation_id or x.subject = c.subject or x.facts -> 'operationReference' = c.facts -> 'operationReference'
                or x.facts ->> 'providerReference' in (select b.reference from tekil.case_booking b where b.case_id = c.case_id))));
    perform tekil.review_refunds_due(held.operation_id);
    return row ('executed', null, '{}')::tekil.action_run;
end
$$;

-- Updates the payment and its refunds for a posted provider refund or refund failure, and notifies the merchant.
-- No provider is called, and stored responses stay as they are. The caller holds the payment.
create or replace function tekil.record_booked_refund(c tekil.reconciliation_case, m tekil.movement, debit bigint, posted_by text)
    returns void
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    moment constant timestamptz := clock_timestamp();
    refund tekil.refund;
    lines bigint[];
begin
    update tekil.payment p set refunded_minor = p.refunded_minor - m.amount_minor,
           charged_back_minor = least(p.charged_back_minor,
                                      coalesce(p.captured_minor, p.amount_minor) - p.refund_held_minor - p.refunded_minor + m.amount_minor),
           version = p.version + 1, updated_at = moment
     where p.operation_id = c.operation_id
       and not exists (select from tekil.refund r where r.refund_id = m.refund_id and r.charge_reference is not null);
    if m.kind = 'refund_failure' then
        update tekil.refund r set reversed_at = moment, updated_at = moment where r.refund_id = m.refund_id returning * into refund;
        perform tekil.follow_chargebacks(array[c.operation_id]);
        perform tekil.tell_refund(refund, null, jsonb_build_object('step', 'reversed', 'by', posted_by), moment);
        return;
    end if;
    insert into tekil.refund (refund_id, operation_id, merchant_id, provider_id, account_id, amount_minor, currency, requested_by,
        status, provider_reference, case_id, created_at, updated_at, completed_at)
    select m.refund_id, p.operation_id, p.merchant_id, p.provider_id, debit, -m.amount_minor, p.currency, posted_by, 'Completed',
           m.reference, c.case_id, moment, moment, moment
      from tekil.payment p where p.operation_id = c.operation_id
    returning * into refund;
    insert into tekil.refund_state_change (refund_id, version, from_status, to_status, cause, at)
    values (refund.refund_id, 1, 'Processing', 'Completed', posted_by, moment);
    perform tekil.tell_refund(refund, null, jsonb_build_object('step', 'booked', 'by', posted_by), moment);

    -- Its settlement line must not be left over to prove another refund.
    update tekil.settlement_line l set refund_id = refund.refund_id where l.line_id = m.line_id;
    lines := array(select l.line_id from tekil.settlement_line l
                    where l.payment_id = c.operation_id and l.kind in ('refund', 'void') and l.amount_minor = m.amount_minor
                      and not exists (select from tekil.settlement_match x where x.line_id = l.line_id)
                      and not exists (select from tekil.case_booking b where b.operation_id = c.operation_id and b.line_id = l.line_id)
                   union
                   select l.line_id from tekil.settlement_line l
                    where l.payment_id is null and l.kind = 'refund' and l.provider_id = c.provider_id and l.currency = m.currency
                      and l.amount_minor = m.amount_minor and l.provider_ref = m.reference
                   order by 1);
    perform tekil.name_by_reference(c.provider_id, lines);
    perform tekil.match_lines(lines, true);
end
$$;

-- A booking for a withdrawal's case, and its reversal by a void, are postings of that withdrawal. One that credits its last return,
-- such as a return less a fee, makes it Returned.
create or replace function tekil.track_withdrawal_booking() returns trigger
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    id constant uuid := (select c.subject from tekil.reconciliation_case c where c.case_id = new.case_id);
    made tekil.withdrawal;
begin
    insert into tekil.withdrawal_posting values (new.transaction_id, id);
    update tekil.withdrawal w set returned_at = clock_timestamp(), version = w.version + 1
     where w.withdrawal_id = id and new.amount_minor > 0 and w.status = 'Completed' and w.returned_at is null
       and (select m.returns >= m.payments from tekil.reported_withdrawal(w, null, null) m)
    returning * into made;
    if found then
        perform tekil.note_withdrawal(made, 'Returned', jsonb_build_object('step', 'returned', 'by', 'request ' || new.request_id), null,
            made.returned_at);
    end if;
    return null;
end
$$;

create or replace trigger withdrawal_booking after insert on tekil.case_booking
    for each row when (new.movement like 'withdrawal %') execute function tekil.track_withdrawal_booking();

-- Every posting for a case was approved and has its amount, and every refund that was booked or reversed has its posting.
create or replace function tekil.verify_bookings(start timestamptz) returns table (subject text, problem text)
    language plpgsql stable
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set jit = off
as $$
#variable_conflict use_column
begin
    return query
    select 'transaction ' || t.transaction_id, 'is a case posting without an executed request'
      from tekil.transactions_since(start) t
      left join tekil.case_booking b on b.transaction_id = t.transaction_id
      left join tekil.action_request r on r.request_id = b.request_id
     where (t.kind in ('adjustment', 'chargeback', 'refund_failure') or b.case_id is not null) and r.state is distinct from 'executed'
       and (r.kind = 'refund_charge' and r.state in ('executing', 'unknown', 'failed')) is not true
       and (t.kind <> 'chargeback' or b.case_id is not null) -- tekil.verify_token_payments checks the other chargebacks
       and (t.kind <> 'adjustment' or b.case_id is not null or t.posted_by not like 'engine %' or t.operation_id is not null) -- and providers' adjustments
    union all
    select 'transaction ' || b.transaction_id, 'does not have the amount that was booked for case ' || b.case_id
      from tekil.case_booking b
     where abs(b.amount_minor) is distinct from
           (select sum(e.amount_minor) from tekil.ledger_entry e where e.transaction_id = b.transaction_id and e.amount_minor > 0)
    union all
    select 'refund ' || r.refund_id, 'does not agree with the bookings of its cases'
      from tekil.refunds_since(start) r
     where (r.case_id is not null) <> exists (select from tekil.case_booking b where b.refund_id = r.refund_id and b.kind = 'reversal')
        or (r.reversed_at is not null) <> exists (select from tekil.case_booking b
                                                   where b.refund_id = r.refund_id and b.kind = 'refund_failure');
end
$$;
grant execute on function tekil.verify_bookings(timestamptz) to tekil_engine;

create or replace function tekil.verify_bookings() returns table (subject text, problem text)
    language sql stable
as $$ select * from tekil.verify_bookings('-infinity') $$;
grant execute on function tekil.verify_bookings() to tekil_engine;
