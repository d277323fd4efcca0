-- What an open case puts in doubt, and the trigger that holds that money.

-- Keeps a case's hold equal to the money that it puts in doubt. It runs at the commit of whatever opens, changes or ends the case,
-- so no path can miss it, and accounts are locked last.
create or replace function tekil.follow_hold() returns trigger
    language plpgsql security definer
    set jit = off
    set search_path = pg_catalog
as $$
declare
    c constant tekil.reconciliation_case := (select x from tekil.reconciliation_case x where x.case_id = new.case_id for no key update);
    accounts bigint[];
    amounts bigint[];
begin
    if c.kind = 'late_decline' then -- the holds of the payment's refunds depend on this one
        perform tekil.review_holds(array(select o.case_id from tekil.reconciliation_case o
                                          where o.operation_id = c.operation_id and o.kind like '%refund%'));
    end if;
    select array_agg(d.account_id order by d.account_id), array_agg(d.amount_minor order by d.account_id) into accounts, amounts
      from tekil.doubted_money(c) d where c.state = 'open';
    if (select (array_agg(h.account_id order by h.account_id), array_agg(h.wanted_minor order by h.account_id)) is distinct from (accounts, amounts)
          from tekil.case_hold h where h.case_id = c.case_id) then
        perform tekil.release_hold(c.case_id);
        perform tekil.lock_balances(accounts);
        insert into tekil.case_hold (case_id, account_id, wanted_minor) select c.case_id, unnest(accounts), unnest(amounts);
    elsif accounts is not null then
        return null;
    end if;
    accounts := accounts || array(select distinct r.account_id from tekil.case_reservation k
                                    join tekil.stored_reservation r on r.operation_id = k.reservation_id where k.case_id = c.case_id);
    perform tekil.lock_balances(accounts);
    perform tekil.collect_debts(accounts);
    return null;
end
$$;

do $$
begin
    if not exists (select from pg_trigger t where t.tgname = 'follow_hold') then
        create constraint trigger follow_hold after update of state on tekil.reconciliation_case deferrable initially deferred
            for each row when (tekil.holds_money(new.kind)) execute function tekil.follow_hold();
        create constraint trigger follow_hold after insert on tekil.reconciliation_case_fact deferrable initially deferred
            for each row when (tekil.holds_money(new.kind)) execute function tekil.follow_hold();
    end if;
end
$$;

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
