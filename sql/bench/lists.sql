-- Data for the benchmark of the merchants' lists.

-- name: payments
-- Seeds the payments $1 to $2 of $3 over the last 30 days, with only the rows that lists read. Merchants count from $4: the first
-- has half of the payments, the second a third until it stops halfway, the third one in 50,000, and the rest share the others.
-- 2% are Failed and 1% refunded. A fifth have a customer, and a fifth have metadata with a common and a unique value.
-- Authorized and Unknown are rare at the first merchant and common at the others, and only the others have Canceled ones.
with draft as (
    select n, m, t.at, (lpad(to_hex((extract(epoch from t.at) * 1000)::bigint), 12, '0') || '7' || substr(md5(n::text), 14))::uuid as id,
           case when m = 0 and n % 100000 = 10 or m > 2 and n % 200 = 11 then 'Authorized'
                when m = 0 and n % 100000 = 20 or m > 2 and n % 200 = 21 then 'Unknown'
                when m > 2 and n % 200 = 31 then 'Canceled'
                when n % 100 in (3, 4) then 'Failed' else 'Completed' end as shown
      from generate_series($1::bigint, $2::bigint) n,
           lateral (select date_trunc('day', now()) - interval '30 days' + interval '30 days' * n / $3::bigint) t (at),
           lateral (select case when n % 50000 = 1 then 2 when n % 2 = 0 then 0 when n % 3 > 0 and n < $3 / 2 then 1
                                else 3 + n % 97 end) o (m)),
paid as (
    insert into tekil.payment (operation_id, merchant_id, idempotency_key, account_id, collection_account_id, provider_id, customer_id,
        payment_type, invoice_id, invoice_is_number, amount_minor, currency, status, stage, decline_code, failure_code, unknown_reason,
        provider_reference, refunded_minor, created_at, updated_at, completed_at, metadata)
    select d.id, $4::bigint + d.m, d.id::text, $5::bigint + d.m, $6::bigint + d.m, $7::bigint,
           case when d.n % 10 < 2 then 'C-' || d.n % 100000 end, 'sale', d.n::text, true, 10000, 'TRY',
           case d.shown when 'Authorized' then 'Processing' when 'Canceled' then 'Failed' else d.shown end,
           case when d.shown in ('Authorized', 'Canceled') then d.shown end, case d.shown when 'Failed' then 'do_not_honor' end,
           case d.shown when 'Canceled' then 'canceled' end, case d.shown when 'Unknown' then 'no_answer' end, 'BNK-' || d.n,
           case when d.n % 100 = 50 then 100 else 0 end, d.at, d.at, case when d.shown not in ('Authorized', 'Unknown') then d.at end,
           case when d.n % 20 in (1, 2, 4, 5) then '{"channel":"web","order":"A-' || d.n || '"}' end
      from draft d
    returning *),
pairs as (
    insert into tekil.metadata_pair select e.value, e.key, p.merchant_id, 'payment', p.created_at, p.operation_id
      from paid p, json_each_text(p.metadata::json) e),
staged as (
    insert into tekil.staged_payment (payment_id, provider_id, is_manual, saves_method, reached, created_at)
    select p.operation_id, p.provider_id, true, false, p.stage, p.created_at from paid p where p.stage is not null),
records as (
    insert into tekil.idempotency_record (merchant_id, idempotency_key, operation_id, hash_version, request_hash, status, provider_id,
        payment_type, invoice_id, invoice_is_number, amount_minor, currency, locked_until, lease_epoch, created_at, expires_at)
    select p.merchant_id, p.idempotency_key, p.operation_id, 1, sha256(''), p.status, p.provider_id, p.payment_type, p.invoice_id, true,
           p.amount_minor, p.currency, now() + interval '1 day', 2, p.created_at, now() + interval '1 day'
      from paid p where p.status = 'Unknown')
insert into tekil.refund (refund_id, operation_id, merchant_id, provider_id, account_id, amount_minor, currency, requested_by, status,
    created_at, updated_at, completed_at)
select gen_random_uuid(), p.operation_id, p.merchant_id, p.provider_id, p.collection_account_id, p.refunded_minor, p.currency, 'bench',
       'Completed', p.created_at, p.created_at, p.created_at
  from paid p where p.refunded_minor > 0
