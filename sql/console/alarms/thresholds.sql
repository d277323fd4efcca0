-- The alarm thresholds, each with the request that would change it.
select t.name, t.limit_id, t.threshold, t.at_most, t.priority, t.raise_after_seconds, t.clear_after_seconds, t.clear_percent,
       r.request_id::text, r.amount_minor
  from console.alarm_threshold t
  left join console.action_request r
    on r.kind = 'change_limit' and r.object_id = t.limit_id and r.state in ('pending', 'approved', 'executing')
 order by t.priority, t.name
