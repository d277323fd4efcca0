-- needs: flow/flow_open_now flow/add_to_flow
-- Checks the next `batch` open operations after an id, and counts those that have moved on for their new paths. Returns the id
-- to continue after, which is null at the end, and the number that had moved.
create or replace function tekil.check_open_flow(after_id uuid, batch int, out last_id uuid, out moved bigint)
    language plpgsql
    set search_path = pg_catalog
    set plan_cache_mode = force_generic_plan
    set enable_seqscan = off
    set jit = off
as $$
declare
    counts jsonb;
begin
    with checked as materialized (
        select o.*, o.path is distinct from o.path_now as has_moved,
               coalesce(o.path_now in ('processing', 'held', 'unknown'),
                        exists (select from tekil.idempotency_record r where r.operation_id = o.operation_id and r.status = 'Processing'
                                offset 0)) as is_open
          from (select * from tekil.flow_open_now x where x.operation_id > coalesce(after_id, '00000000-0000-0000-0000-000000000000')
                 order by x.operation_id limit batch) o),
    ended as (
        delete from tekil.flow_open o where o.operation_id = any (array(select c.operation_id from checked c where not c.is_open))),
    changed as (
        update tekil.flow_open o set path = c.path_now from checked c where o.operation_id = c.operation_id and c.is_open and c.has_moved)
    select (select c.operation_id from checked c order by c.operation_id offset batch - 1),
           (select count(*) from checked c where c.has_moved),
           (select jsonb_agg(jsonb_build_object('path', m.path, 'bucket', c.at, 'provider_id', c.provider_id, 'items', m.items, 'requests', m.items))
              from checked c, lateral (values (c.path, -1), (c.path_now, 1)) m (path, items) where c.has_moved and m.path is not null)
      into last_id, moved, counts;
    perform tekil.add_to_flow(counts);
end
$$;
revoke all on function tekil.check_open_flow from public;
