-- Applies the part of a provider's change that concerns fetching. A change that moves the cursor ends the running step's lease.
create or replace function tekil.apply_fetch_change(provider bigint, change jsonb) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    moment constant timestamptz := clock_timestamp();
    first_day constant date := (change ->> 'fetchFrom')::date;
begin
    if change ?| '{fetchFrom,fetchEveryMs}' then
        insert into tekil.settlement_fetch (provider_id, next_at) values (provider, moment) on conflict do nothing;
    end if;
    update tekil.settlement_fetch f
       set starts_on = first_day, next_day = null, page = '', fetched_through = null, refetch_from = null, refetch_to = null,
           lease = null, leased_until = null, failing_since = null
     where f.provider_id = provider and change ? 'fetchFrom' and f.starts_on is distinct from first_day;
    update tekil.settlement_fetch f
       set refetch_from = least(f.refetch_from, (change ->> 'from')::date), refetch_to = greatest(f.refetch_to, (change ->> 'to')::date),
           page = '', lease = null, leased_until = null
     where f.provider_id = provider and change ->> 'change' = 'refetch';
    -- Any change may be the repair of a failing fetch.
    update tekil.settlement_fetch f
       set every = coalesce(interval '1 millisecond' * (change ->> 'fetchEveryMs')::bigint, f.every), next_at = least(f.next_at, moment)
     where f.provider_id = provider
       and (change ?| '{fetchFrom,fetchEveryMs}' or change ->> 'change' in ('fetch', 'refetch') or f.failing_since is not null);
end
$$;
revoke all on function tekil.apply_fetch_change(bigint, jsonb) from public;
