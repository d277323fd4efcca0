-- The requests that were refused while the provider's breaker was open, from $1 to $2. They are modelled, like the other metrics.
insert into tekil.refusal_sample (step_seconds, at, cause, merchant_id, requests)
select r.step_seconds, date_bin(make_interval(secs => r.step_seconds), t.at, 'epoch'), 'provider-unavailable', m.merchant_id,
       sum(8 + (hashint8(date_part('epoch', t.at)::bigint) & 7))
  from generate_series($1::timestamptz, $2::timestamptz, interval '1 minute') t (at), tekil.metric_resolution r, tekil.merchant m
 where m.name = 'kargo' and $2::timestamptz > now() - r.retention
 group by 1, 2, 4
on conflict do nothing
