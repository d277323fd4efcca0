-- A provider's settings, once for each of its credentials.
select v.provider_id, v.name, v.base_url, v.can_idempotent, v.can_inquiry, v.timeout_ms, v.max_concurrency, v.definite_refusals::text,
       (extract(epoch from v.send_deadline) * 1000)::bigint, v.breaker_min_calls, v.breaker_percent,
       (extract(epoch from v.breaker_window) * 1000)::bigint, (extract(epoch from v.breaker_open) * 1000)::bigint,
       v.kind, v.version, v.proxy_url, v.rate_per_second, v.rate_per_minute, c.name, c.value, v.breaker_failures
  from tekil.provider v left join tekil.provider_credential c on c.provider_id = v.provider_id
 where v.provider_id = $1
