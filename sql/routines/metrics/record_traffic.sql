-- needs: metrics/add_histograms
-- Adds one engine's per-second counts to those of the other engines. Seconds are Unix time.
create or replace function tekil.record_traffic(unix_seconds bigint[], scopes text[], subjects bigint[], accepts bigint[],
    claims bigint[], repeats bigint[], collisions bigint[], latencies text[]) returns void
    language plpgsql security definer
    set search_path = pg_catalog
as $$
begin
    update tekil.metric_state set changed_from = least(changed_from, (select to_timestamp(min(s)) from unnest(unix_seconds) s));
    insert into tekil.metric_sample as s (step_seconds, scope, at, subject_id, accepted, peak_accepted, requests, duplicates,
        conflicts, peak_conflicts, latency)
    select 1, i.scope, to_timestamp(i.second), i.subject_id, i.accepted, i.accepted, i.requests, i.duplicates,
           i.conflicts, i.conflicts, i.latency::bigint[]
      from unnest(unix_seconds, scopes, subjects, accepts, claims, repeats, collisions, latencies)
           i (second, scope, subject_id, accepted, requests, duplicates, conflicts, latency)
    on conflict on constraint metric_sample_pkey do update
       set accepted = s.accepted + excluded.accepted, peak_accepted = s.accepted + excluded.accepted,
           requests = s.requests + excluded.requests, duplicates = s.duplicates + excluded.duplicates,
           conflicts = s.conflicts + excluded.conflicts, peak_conflicts = s.conflicts + excluded.conflicts,
           latency = tekil.add_histograms(s.latency, excluded.latency);
end
$$;
revoke all on function tekil.record_traffic(bigint[], text[], bigint[], bigint[], bigint[], bigint[], bigint[], text[]) from public;
grant execute on function tekil.record_traffic(bigint[], text[], bigint[], bigint[], bigint[], bigint[], bigint[], text[])
    to tekil_engine;
