-- needs: metrics/metric_subject metrics/merge_histograms metrics/latency_percentile
-- The merchant, provider or account that contributes most to a metric now, such as 'merchant:shop'. Null if there is none.
-- A provider is blamed for latency only if its calls explain at least half of the reading.
create or replace function tekil.alarm_cause(metric text, reading numeric, moment timestamptz) returns text
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    wanted text := case when metric in ('peak_tps', 'duplicate_ratio', 'unique_conflict_rate') then 'merchant'
                        when metric in ('latency', 'unknown_count', 'reconcile_age') then 'provider' end;
    since timestamptz := moment - case when metric in ('unknown_count', 'reconcile_age') then interval '3 seconds'
                                       else interval '61 seconds' end;
begin
    if metric = 'hot_account_rate' then
        return (select 'account:' || s.hot_account_id from tekil.metric_sample s
                 where s.step_seconds = 1 and s.scope = 'all' and s.at >= since and s.hot_account_id is not null
                 order by s.at desc limit 1);
    end if;
    return (select wanted || ':' || n.name
              from (select s.subject_id,
                           case metric when 'peak_tps' then max(s.accepted)
                                       when 'duplicate_ratio' then sum(s.duplicates)
                                       when 'unique_conflict_rate' then sum(s.conflicts)
                                       when 'unknown_count' then max(s.unknown_payments)
                                       when 'reconcile_age' then max(s.reconcile_age_seconds)
                                       else tekil.latency_percentile(
                                                tekil.merge_histograms(s.latency) filter (where metric = 'latency'), 99) end as weight
                      from tekil.metric_sample s where s.step_seconds = 1 and s.scope = wanted and s.at >= since
                     group by s.subject_id order by weight desc nulls last, s.subject_id limit 1) top
              join tekil.metric_subject n on n.scope = wanted and n.subject_id = top.subject_id
             where top.weight > case metric when 'latency' then reading / 2 else 0 end);
end
$$;
revoke all on function tekil.alarm_cause(text, numeric, timestamptz) from public;
