-- needs: actions/lock_object actions/look_at_action actions/request_standing actions/action_handler bulk/resolution_items
-- Checks one item of a bulk request again, under its locks, and resolves it like a request for that operation alone.
create or replace function tekil.run_item(item tekil.action_item) returns tekil.action_run
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    held tekil.action_request;
    problem text;
    run tekil.action_run;
begin
    select * into held from tekil.action_request r where r.request_id = item.request_id;
    problem := tekil.request_standing(held, held.deciders_needed);
    select coalesce(item.kind, k.item_kind), item.operation_id, case when item.kind is null then item.operation_id else item.payment_id end,
           item.amount_minor
      into held.kind, held.object_id, held.operation_id, held.amount_minor from tekil.action_kind k where k.kind = held.kind;
    problem := coalesce(problem, tekil.request_standing(held, held.deciders_needed));
    if problem is null then
        perform tekil.lock_object(held);
        problem := (tekil.look_at_action(held.kind, held.object_id, held.amount_minor, '{}')).code;
    end if;
    if problem is null and item.item_hash is distinct from (
        select i.item_hash from tekil.resolution_items(array[item.operation_id], array[held.kind], null) i) then
        problem := 'stale';
    end if;
    if problem is not null then
        return row ('stale', problem, '{}')::tekil.action_run;
    end if;
    execute format('select r.* from (select $1, $2) a (held, posted_by), tekil.%s r', (tekil.action_handler(held.kind)).execution)
       into run using held, 'request ' || held.request_id;
    return run;
end
$$;
revoke all on function tekil.run_item from public;
