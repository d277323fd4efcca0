-- Seeds the keys' records. One under way has a lease that ended a minute ago; an Unknown one is due in a year.
-- An expired key is a tombstone, unless $3 leaves it for the engine to purge.
insert into tekil.idempotency_record (merchant_id, idempotency_key, operation_id, hash_version, request_hash, status,
    account_id, provider_id, payment_type, invoice_id, invoice_is_number, amount_minor, currency, lease_holder,
    locked_until, lease_epoch, response_status, created_at, completed_at, shrunk_at, expires_at)
select d.merchant_id, d.idempotency_key, d.operation_id, 1, sha256(uuid_send(d.operation_id)), d.status, d.account_id, $1,
       'sale', d.invoice_id, true, d.amount_minor, 'TRY', case when d.status = 'Processing' then $2::uuid end,
       case d.status when 'Processing' then clock_timestamp() - interval '1 minute'
                     when 'Unknown' then clock_timestamp() + interval '1 year' end,
       case d.status when 'Processing' then 1 else 2 end,
       case when t.shrunk_at is null then case d.status when 'Completed' then 201 when 'Failed' then 402 end end,
       d.created_at, case when d.status in ('Completed', 'Failed') then d.ended_at end, t.shrunk_at,
       coalesce(t.shrunk_at + interval '30 days', d.created_at + interval '24 hours')
  from bench_draft d
 cross join lateral (select case when not $3::boolean and d.status in ('Completed', 'Failed')
                                      and d.created_at < now() - interval '24 hours'
                                 then d.created_at + interval '24 hours' end as shrunk_at) t
