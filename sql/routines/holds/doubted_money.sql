-- needs: bookings/left_minor bookings/booking_effect disputes/contradicted_disputes
-- What an open case puts in doubt: the debits that booking it would post to customers' and merchants' accounts.
-- A refund or a chargeback that cannot be booked yet counts with its reported amount; a refund, up to what is left of the payment.
create or replace function tekil.doubted_money(c tekil.reconciliation_case) returns table (account_id bigint, amount_minor bigint)
    language plpgsql stable
    set jit = off
    set search_path = pg_catalog
as $$
declare
    most bigint;
begin
    -- An open decline already holds the payment's money, which its refunds cannot take a second time.
    if c.kind like '%refund%' then
        select tekil.left_minor(p) - d.amount_minor into most
          from tekil.reconciliation_case o join tekil.payment p on p.operation_id = o.operation_id,
               tekil.doubted_money(o) d
         where o.operation_id = c.operation_id and o.kind = 'late_decline' and o.state = 'open'
           and d.account_id = p.collection_account_id;
    end if;
    return query
    with effect as materialized (select * from tekil.booking_effect(c)),
    debit (account, minor) as (
        -- Each refund of a case may turn out differently, so a credit offsets only the debits of a charge.
        select s.account::bigint, s.sign * abs((e.m).amount_minor) from effect e, lateral (values (e.debit, 1), (e.credit, -1)) s (account, sign)
         where s.account ~ '^[0-9]' and (s.sign = 1 or c.kind not like '%refund%')
        union all
        select p.collection_account_id, least(greatest(p.amount_minor, p.captured_minor), case c.kind
                   when 'dispute_contradicted' then (select coalesce(sum(d.doubted_minor), 0) from tekil.contradicted_disputes(c) d)
                   when 'chargeback' then c.at_risk_minor
                   else (select least(coalesce(sum(r.amount_minor), 0), tekil.left_minor(p)) from (
                            select distinct x.reference, x.amount_minor, case x.facts ->> 'kind' when 'void' then x.line_id end
                              from tekil.case_report x where x.case_id = c.case_id and not x.facts ? 'cancels'
                               and not exists (select from tekil.case_report o where o.case_id = c.case_id and o.facts ->> 'cancels' = x.truth)) r) end)
          from tekil.payment p
         where p.operation_id = c.operation_id and (p.status <> 'Failed' or tekil.credited_minor(p) > 0)
           and c.kind in ('unexpected_refund', 'chargeback', 'dispute_contradicted')
           and not exists (select from effect))
    select a.account_id, least(sum(d.minor), most)::bigint from debit d join tekil.account a on a.account_id = d.account
     where a.kind <> 'system' and a.status = 'open' group by a.account_id having least(sum(d.minor), most) > 0;
exception when numeric_value_out_of_range then
    return; -- absurd amounts in a file must not keep its cases from opening
end
$$;
revoke all on function tekil.doubted_money from public;
