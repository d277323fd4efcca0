-- Providers' settings and state, as engines read and report them.

-- name: by_name
-- A provider's number and kind.
select v.provider_id, v.kind from tekil.provider v where v.name = $1

-- name: keep_aliases
-- Stores the provider's other ids (:alias) of the charges that these payments know by the references in :reference.
-- parameters: payment[] reference[] alias[] is_late[]
insert into tekil.charge_alias (provider_id, alias, reference, operation_id, is_late)
select p.provider_id, i.alias, i.reference, p.operation_id, i.is_late
  from unnest(:payment::uuid[], :reference::text[], :alias::text[], :is_late::boolean[]) as i (operation_id, reference, alias, is_late)
 cross join lateral (select x.provider_id, x.operation_id from tekil.payment x where x.operation_id = i.operation_id offset 0) p
 where i.reference <> ''
 order by p.provider_id, i.alias
on conflict do nothing

-- name: keep_bank_references
-- Stores the authorization codes and further references that gateways have returned, except those of a second charge.
-- parameters: id[] own_reference[] reference[] is_authorization_code[]
insert into tekil.bank_reference (reference, operation_id, object_id, is_authorization_code)
select i.reference, i.id, coalesce((select s.payment_id from tekil.payment_step s where s.operation_id = i.id), i.id),
       i.is_code
  from unnest(:id::uuid[], :own_reference::text[], :reference::text[], :is_authorization_code::boolean[])
       as i (id, own_reference, reference, is_code)
 where (select p.provider_reference <> i.own_reference from tekil.payment p
         where p.operation_id = i.id and p.status = 'Completed') is not true
 order by i.reference, i.id, i.is_code desc
on conflict do nothing

-- name: with_credentials
-- The providers that an engine can call only if it can decrypt their credentials.
select distinct c.provider_id from tekil.provider_credential c

-- name: read
-- A provider's settings, once for each of its credentials.
select v.provider_id, v.name, v.base_url, v.can_idempotent, v.can_inquiry, v.timeout_ms, v.max_concurrency, v.definite_refusals::text,
       (extract(epoch from v.send_deadline) * 1000)::bigint, v.breaker_min_calls, v.breaker_percent,
       (extract(epoch from v.breaker_window) * 1000)::bigint, (extract(epoch from v.breaker_open) * 1000)::bigint,
       v.kind, v.version, v.proxy_url, v.rate_per_second, v.rate_per_minute, c.name, c.value, v.breaker_failures,
       tekil.adapter_name(v.kind, v.protocol)
  from tekil.provider v left join tekil.provider_credential c on c.provider_id = v.provider_id
 where v.provider_id = $1

-- name: add_kind
-- Registers an adapter's kind for setup and the console.
insert into tekil.provider_kind (kind, title, funds, capability, default_url, timeout_ms, needs_secret, cancels_pages, repeats_pages,
    inquiries_per_minute)
select $1, $2, $3, nullif($4, ''), nullif($5, ''), $6, $7, $8, $9, $10 on conflict do nothing

-- name: end_test
-- Stores the result of a connection test, unless a newer one was requested.
update tekil.provider_test t set result = $3, detail = left($4, 300) where t.provider_id = $1 and t.started_at = $2::timestamptz

-- name: take_tests
-- Takes the connection tests that were requested, and those whose engine ended without a result.
update tekil.provider_test t set started_at = clock_timestamp()
 where t.result is null and (t.started_at is null or t.started_at < clock_timestamp() - interval '5 minutes')
returning t.provider_id, t.started_at::text
