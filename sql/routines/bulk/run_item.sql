-- needs: actions/lock_object actions/look_at_action actions/request_standing actions/run_resolution bulk/resolution_items
-- Checks one payment of a bulk request again, under its locks, and resolves it like a request for that payment alone.
create or replace function tekil.run_item(item tekil.action_item) returns tekil.action_run
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    held tekil.action_request;
    problem text;
begin
    select * into held from tekil.action_request r where r.request_id = item.request_id;
    problem := tekil.request_standing(held, held.deciders_needed);
    select k.item_kind, item.operation_id, item.operation_id, item.amount_minor into held.kind, held.object_id, held.operation_id, held.amount_minor
      from tekil.action_kind k where k.kind = held.kind;
    if problem is null then
        perform tekil.lock_object(held);
        problem := (tekil.look_at_action(held.kind, held.object_id, held.amount_minor, '{}')).code;
    end if;
    if problem is null and item.item_hash is distinct from (
        select i.item_hash from tekil.resolution_items(array[item.operation_id], held.kind = 'resolve_charged') i) then
        problem := 'stale';
    end if;
    if problem is not null then
        return row ('stale', problem, '{}')::tekil.action_run;
    end if;
    return tekil.run_resolution(held, 'request ' || held.request_id);
end
$$;
revoke all on function tekil.run_item from public;
