-- needs: bulk/run_item
-- Applies or skips one operation of a bulk request that is being executed; returns false if none is due. The operation and its item change
-- in one transaction, so any engine can continue after a crash. One item at a time keeps account locks short.
create or replace function tekil.apply_next_item() returns boolean
    language plpgsql security definer
    set search_path = pg_catalog
as $$
declare
    item tekil.action_item;
    run tekil.action_run;
    failure text;
begin
    select (i.one).* into item
      from (select r.request_id from tekil.action_request r
             where r.state = 'executing' and r.kind in ('resolve_many_charged', 'resolve_many_not_charged') order by r.updated_at offset 0) r
     cross join lateral (select x as one from tekil.action_item x
                          where x.request_id = r.request_id and x.state = 'waiting' and x.due_at <= statement_timestamp()
                          order by x.due_at limit 1 for no key update skip locked) i
     limit 1;
    if not found then
        return false;
    end if;
    begin
        run := tekil.run_item(item);
        set constraints all immediate; -- a refusal at commit would block the other items
    exception
        when lock_not_available or deadlock_detected then
            run := null;
        when integrity_constraint_violation or data_exception or raise_exception then
            run := row ('failed', 'not_posted', '{}');
            failure := left(sqlerrm, 500);
    end;
    update tekil.action_item i
       set state = case when run.state is null then 'waiting' when run.state = 'executed' then 'applied' else 'skipped' end,
           code = case when run.state <> 'executed' then run.code end, detail = failure, due_at = clock_timestamp() + interval '2 seconds'
     where (i.request_id, i.operation_id) = (item.request_id, item.operation_id);
    return true;
end
$$;
revoke all on function tekil.apply_next_item from public;
grant execute on function tekil.apply_next_item to tekil_engine;
