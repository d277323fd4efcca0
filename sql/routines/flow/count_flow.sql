-- needs: flow/flow_item flow/add_to_flow
-- Counts the items of [since, until), and notes the operations that are still open. A payment is dated by its claim, so a claim
-- that waits to be accepted is noted too.
create or replace function tekil.count_flow(since timestamptz, until timestamptz) returns void
    language plpgsql
    set search_path = pg_catalog
    set plan_cache_mode = force_generic_plan
    set enable_seqscan = off
    set jit = off
as $$
declare
    counts jsonb;
begin
    with item as materialized (
        select i.at, i.operation_id, i.provider_id, i.path, i.requests
          from tekil.flow_item i where i.source <> 'case' and i.at >= since and i.at < until),
    noted as (
        insert into tekil.flow_open (operation_id, at, provider_id, path)
        select i.operation_id, i.at, i.provider_id, i.path from item i where i.path in ('processing', 'held', 'unknown')
        union all
        select r.operation_id, r.created_at, coalesce(r.provider_id, 0), null
          from (select * from tekil.idempotency_record x where x.status = 'Processing' offset 0) r
         where r.kind in ('payment', 'authorization', 'checkout') and r.created_at >= since and r.created_at < until
           and not exists (select from tekil.payment p where p.operation_id = r.operation_id offset 0)
        on conflict (operation_id) do update set at = excluded.at, provider_id = excluded.provider_id, path = excluded.path)
    select jsonb_agg(c) into counts
      from (select i.path, date_bin('1 minute', i.at, 'epoch') as bucket, i.provider_id, count(*) as items, sum(i.requests) as requests
              from item i group by 1, 2, 3) c;
    perform tekil.add_to_flow(counts);
end
$$;
revoke all on function tekil.count_flow from public;
