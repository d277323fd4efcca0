-- needs: bookings/left_minor bookings/account_share cost/payment_cost bookings/case_movements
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
revoke all on function tekil.booking_effect(tekil.reconciliation_case) from public;
