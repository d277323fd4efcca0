-- Counts of refused requests, and providers that keep refusing.

-- Adds one engine's refusals: counts by Unix second, and the requests that had a key. A merchant keeps its newest 100,000 rows.
create or replace function tekil.record_refusals(unix_seconds bigint[], causes text[], merchants bigint[], counts bigint[],
    key_merchants bigint[], keys text[], key_causes text[], statuses bigint[], details text[], repeats bigint[], unix_us bigint[])
    returns void
    language plpgsql security definer
    set search_path = pg_catalog
as $$
declare
    merchant bigint;
    newest bigint;
begin
    perform from tekil.metric_state for no key update;
    insert into tekil.refusal_sample as s (step_seconds, at, cause, merchant_id, requests)
    select r.step_seconds, to_timestamp(i.second - i.second % r.step_seconds), i.cause, i.merchant_id, sum(i.requests)
      from unnest(unix_seconds, causes, merchants, counts) i (second, cause, merchant_id, requests), tekil.metric_resolution r
     group by 1, 2, 3, 4
    on conflict on constraint refusal_sample_pkey do update set requests = s.requests + excluded.requests;
    for merchant in select distinct m from unnest(key_merchants) m loop
        select coalesce(max(r.number), 0) into newest from tekil.refused_request r where r.merchant_id = merchant;
        insert into tekil.refused_request (merchant_id, number, idempotency_key, cause, http_status, detail, times, at)
        select merchant, newest + row_number() over (order by i.us), i.key, i.cause, i.status, i.detail, i.times,
               timestamptz 'epoch' + interval '1 microsecond' * i.us
          from unnest(key_merchants, keys, key_causes, statuses, details, repeats, unix_us) i (merchant_id, key, cause, status, detail, times, us)
         where i.merchant_id = merchant;
        newest := newest + cardinality(array_positions(key_merchants, merchant));
        delete from tekil.refused_request r where r.merchant_id = merchant and r.number <= newest - 100000;
    end loop;
end
$$;
grant execute on function tekil.record_refusals(bigint[], text[], bigint[], bigint[], bigint[], text[], text[], bigint[], text[], bigint[],
    bigint[]) to tekil_engine;

-- Deletes a bounded batch of expired refusal counts, and of refused requests older than seven days.
create or replace function tekil.expire_refusals(moment timestamptz) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    resolution tekil.metric_resolution;
begin
    for resolution in select * from tekil.metric_resolution loop
        delete from tekil.refusal_sample s
         where s.ctid = any (array(select o.ctid from tekil.refusal_sample o
                                    where o.step_seconds = resolution.step_seconds and o.at < moment - resolution.retention limit 5000));
    end loop;
    delete from tekil.refused_request r
     where r.ctid = any (array(select o.ctid from tekil.refused_request o where o.at < moment - interval '7 days' limit 5000));
end
$$;

-- Adds one engine's refusals to each provider's run, or starts a new run.
create or replace function tekil.record_provider_refusals(providers bigint[], causes text[], counts bigint[], unix_us bigint[])
    returns void
    language plpgsql security definer
    set search_path = pg_catalog
as $$
declare
    refusal record;
begin
    perform from tekil.metric_state for no key update;
    for refusal in select i.*, timestamptz 'epoch' + interval '1 microsecond' * i.us as at
                     from unnest(providers, causes, counts, unix_us) i (provider_id, cause, requests, us)
                     join tekil.provider v using (provider_id)
    loop
        delete from tekil.provider_refusal r
         where r.provider_id = refusal.provider_id
           and r.provider_id not in (select o.provider_id from tekil.refusing_providers(refusal.at) o);
        insert into tekil.provider_refusal as r values (refusal.provider_id, refusal.cause, refusal.requests, refusal.at, refusal.at)
        on conflict (provider_id) do update
           set cause = excluded.cause, requests = r.requests + excluded.requests, last_at = greatest(r.last_at, excluded.last_at);
    end loop;
end
$$;
grant execute on function tekil.record_provider_refusals(bigint[], text[], bigint[], bigint[]) to tekil_engine;

-- The runs of refusals that have not ended. A run outlasts the longest usual Retry-After of 60 s. It ends sooner when a
-- disabled provider is enabled, or when payments are accepted again and none has been refused for 20 s.
create or replace function tekil.refusing_providers(moment timestamptz) returns setof tekil.provider_refusal
    language sql stable
    set search_path = pg_catalog
as $$
    select r.* from tekil.provider_refusal r join tekil.provider v using (provider_id)
     where r.last_at > moment - interval '90 seconds' and (v.disabled or r.cause <> 'disabled')
       and (r.last_at > moment - interval '20 seconds'
            or not exists (select from tekil.metric_sample s
                            where s.step_seconds = 1 and s.scope = 'provider' and s.subject_id = r.provider_id
                              and s.at > r.last_at and s.accepted > 0))
$$;
