-- The first and last payment of each provider in each quarter of an hour, from the payments themselves.
-- A hold moves no money, so it counts when it is captured.
create or replace function tekil.read_provider_activity(since timestamptz, until timestamptz) returns setof tekil.provider_activity
    language plpgsql stable rows 100
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set jit = off
as $$
declare
    result tekil.provider_activity; -- a column that a later release adds stays null
begin
    for result in
    select date_bin('15 minutes', a.created_at, timestamptz 'epoch'), a.provider_id, min(a.created_at), max(a.created_at)
      from (select p.created_at, p.provider_id from tekil.payment p
             where p.created_at >= since and p.created_at < until and p.status <> 'Failed'
               and (p.stage is null or not (select s.is_manual from tekil.staged_payment s where s.payment_id = p.operation_id))
            union all
            select o.created_at, o.provider_id from tekil.payment_step o
             where o.kind = 'capture' and o.created_at >= since and o.created_at < until and o.status <> 'Failed') a
     group by 1, 2
    loop
        return next result;
    end loop;
end
$$;
revoke all on function tekil.read_provider_activity(timestamptz, timestamptz) from public;
