-- Refused requests that match the merchants' metric samples: the conflicts of the live traffic, and kargo's retries during
-- the outage from $1 to $2.
insert into tekil.refusal_sample (step_seconds, at, cause, merchant_id, requests)
select s.step_seconds, s.at, r.cause, s.subject_id, r.requests
  from tekil.metric_sample s
  join tekil.merchant m on m.merchant_id = s.subject_id
 cross join lateral (select hashint8(date_part('epoch', s.at)::bigint + s.subject_id) & 1023 as noise,
                            date_part('epoch', least(s.at + make_interval(secs => s.seconds), $2::timestamptz)
                                               - greatest(s.at, $1::timestamptz))::bigint as outage_seconds) x
 cross join lateral (values ('request-invalid', (s.accepted * 20 + x.noise) / 1024),
                            ('provider-unavailable', case m.name when 'kargo' then 4 * x.outage_seconds end)) r (cause, requests)
 where s.scope = 'merchant' and r.requests > 0
on conflict do nothing
