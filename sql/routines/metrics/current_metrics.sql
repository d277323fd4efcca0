-- needs: metrics/merge_histograms metrics/latency_percentile
-- Each metric's current value for all engines, in its own unit, and the number of requests or payments behind it.
-- Null: it was not sampled recently.
create or replace function tekil.current_metrics(moment timestamptz) returns table (metric text, value numeric, events bigint)
    language plpgsql stable security definer rows 11
    set search_path = pg_catalog
as $$
begin
    return query
    with recent as materialized (
        select s.* from tekil.metric_sample s
         where s.step_seconds = 1 and s.scope = 'all' and s.at >= moment - interval '61 seconds' and s.at <= moment)
    select v.metric, case when t.latest > moment - interval '10 seconds' then round(v.value, 3) end, coalesce(v.events, 0)::bigint
      from (select max(r.at) as latest, max(r.accepted) as peak, sum(r.accepted) as accepted, sum(r.requests) as requests,
                   sum(r.duplicates) as duplicates, avg(r.conflicts) as conflicts, avg(r.lock_wait_ms) as lock_wait,
                   tekil.merge_histograms(r.latency) as latency
              from recent r) t
      left join (select r.* from recent r where r.outbox_backlog is not null and r.at > moment - interval '10 seconds'
                  order by r.at desc limit 1) g on true
     cross join lateral (values
           ('peak_tps', t.peak::numeric, t.accepted),
           ('latency', coalesce(tekil.latency_percentile(t.latency, 99), 0), t.latency[cardinality(t.latency)]),
           ('duplicate_ratio', 100 * t.duplicates / greatest(t.requests, 1), t.requests),
           ('unique_conflict_rate', t.conflicts, t.requests),
           ('db_lock_wait', t.lock_wait, 0),
           ('hot_account_rate', case when g.at is not null then coalesce(g.hot_percent, 0) end, t.accepted),
           ('unknown_count', g.unknown_payments, 0),
           ('unknown_refunds', g.unknown_refunds, 0),
           ('reconcile_age', g.reconcile_age_seconds, 0),
           ('outbox_backlog', g.outbox_backlog, 0),
           ('index_size', g.index_bytes, 0)) v (metric, value, events);
end
$$;
revoke all on function tekil.current_metrics(timestamptz) from public;
grant execute on function tekil.current_metrics(timestamptz) to tekil_engine;
