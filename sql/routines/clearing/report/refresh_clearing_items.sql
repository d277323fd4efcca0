-- needs: clearing/post_bank_entries unsettled/flag_unsettled_withdrawals clearing/report/payment_clearing_items clearing/report/withdrawal_clearing_items settlement/withdrawals/name_late_withdrawals
-- Stores the open items of a batch of changed payments and withdrawals. Returns whether more are queued. One engine does it at a time; readers and the
-- queue's writers never wait for it.
create or replace function tekil.refresh_clearing_items(most int) returns boolean
    language plpgsql
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set jit = off
as $$
declare
    ids constant uuid[] := array(select c.operation_id from tekil.clearing_change c limit most);
begin
    if cardinality(ids) = 0 or not pg_try_advisory_xact_lock('tekil.clearing_open_item'::regclass::oid::bigint) then
        return false;
    end if;
    perform tekil.name_late_withdrawals(ids);
    perform tekil.flag_unsettled_withdrawals(ids);
    perform tekil.post_bank_entries(ids, 'bank statement');
    delete from tekil.clearing_change c where c.operation_id = any (ids);
    delete from tekil.clearing_open_item i where i.operation_id = any (ids);
    insert into tekil.clearing_open_item select * from tekil.payment_clearing_items(ids) union all select * from tekil.withdrawal_clearing_items(ids);
    return cardinality(ids) = most;
end
$$;
revoke all on function tekil.refresh_clearing_items(int) from public;
