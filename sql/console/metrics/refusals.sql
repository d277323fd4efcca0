-- Refused requests per second in thousandths: in total, by cause and by merchant; and the average of the last minute.
select b.breakdown, s.subject, n.subject_id, extract(epoch from s.at)::bigint, ceil(s.rate * 1000)::bigint
  from (values ('all'), ('cause'), ('merchant')) b (breakdown)
 cross join lateral console.refusal_points(to_timestamp(:since::bigint), to_timestamp(:until::bigint), b.breakdown,
                                           (select console.chart_step(to_timestamp(:since::bigint), to_timestamp(:until::bigint)))) s
  left join console.metric_subject n on n.scope = b.breakdown and n.name = s.subject
union all
select 'minute', '', null, 0, ceil(coalesce(sum(s.requests), 0) * 1000 / 60)::bigint
  from console.refusal_series(now() - interval '1 minute', now(), 'all') s
