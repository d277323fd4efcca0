-- needs: console/engine/engine_instance overview/oldest_unknown_payments
-- One row: the oldest open payments by their index, what is taken up again after an engine's end, which engines live.
-- PL/pgSQL keeps the plan, which takes longer to make than to run.
create function console.overview()
    returns table (oldest_processing uuid, processing_us bigint, oldest_unknown uuid, unknown_us bigint,
        recovering bigint, alive bigint, draining bigint, last_beat_us bigint, server_now_us bigint)
    language plpgsql stable security definer
    set search_path = pg_catalog
as $$
#variable_conflict use_column
begin
    return query
    with live as materialized (
        select i.instance_id, i.state from console.engine_instance i where i.state in ('running', 'draining')),
    taken_up as (
        select from tekil.idempotency_record r
         where r.kind in ('payment', 'authorization', 'checkout') and r.status = 'Processing'
           and (r.lease_epoch > 1 or r.lease_holder not in (select l.instance_id from live l))
         limit 10001)
    select p.operation_id, (extract(epoch from p.created_at) * 1000000)::bigint,
           u.operation_id, (extract(epoch from u.since) * 1000000)::bigint,
           (select count(*) from taken_up), (select count(*) from live l where l.state = 'running'),
           (select count(*) from live l where l.state = 'draining'),
           (select max(i.heartbeat_us) from console.engine_instance i),
           (extract(epoch from clock_timestamp()) * 1000000)::bigint
      from (select 1) one
      -- In a backlog, the oldest payment is among those whose leases end first.
      left join lateral (select o.operation_id, o.created_at from tekil.provider v
                          cross join lateral (select r.operation_id, r.created_at from tekil.idempotency_record r
                                               where r.kind = 'payment' and r.status = 'Processing' and r.provider_id = v.provider_id
                                               order by r.locked_until limit 20000) o
                         union all
                         (select s.operation_id, s.updated_at from tekil.payment s where s.stage = 'Processing' order by s.created_at limit 20000)
                          order by 2, 1 limit 1) p on true
      left join tekil.oldest_unknown_payments(1) u on true;
end
$$;
revoke all on function console.overview() from public;
grant execute on function console.overview() to tekil_support, tekil_auditor, tekil_admin;
