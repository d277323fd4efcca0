-- The first and last payment of each provider in each quarter of an hour, from the payments themselves.
create or replace function tekil.read_provider_activity(since timestamptz, until timestamptz) returns setof tekil.provider_activity
    language plpgsql stable rows 100
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set jit = off
as $$
begin
    return query
    select date_bin('15 minutes', p.created_at, timestamptz 'epoch'), p.provider_id, min(p.created_at), max(p.created_at)
      from tekil.payment p where p.created_at >= since and p.created_at < until and p.status <> 'Failed' group by 1, 2;
end
$$;
revoke all on function tekil.read_provider_activity(timestamptz, timestamptz) from public;
