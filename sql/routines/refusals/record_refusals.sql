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
revoke all on function tekil.record_refusals(bigint[], text[], bigint[], bigint[], bigint[], text[], text[], bigint[], text[], bigint[],
    bigint[]) from public;
grant execute on function tekil.record_refusals(bigint[], text[], bigint[], bigint[], bigint[], text[], text[], bigint[], text[], bigint[],
    bigint[]) to tekil_engine;
