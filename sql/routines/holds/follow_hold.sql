-- needs: holds/doubted_money holds/review_holds holds/release_hold debts/collect_debts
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
revoke all on function tekil.follow_hold from public;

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
