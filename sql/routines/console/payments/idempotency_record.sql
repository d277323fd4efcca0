-- needs: console/people/reads_customers console/payments/derived_body console/metadata/without_metadata
-- What is stored under a key: the request's fingerprint, its lease, the answer that repeats get.
create view console.idempotency_record as
select r.operation_id, m.name as merchant, r.idempotency_key, r.kind, r.status, r.hash_version,
       encode(r.request_hash, 'hex') as request_hash, r.account_id, r.payment_type, r.invoice_id, r.invoice_is_number,
       r.amount_minor, r.currency, c.exponent,
       case when console.reads_customers() then r.customer_id
            when r.customer_id is not null then '•••' || right(r.customer_id, 2) end as customer_id,
       case when console.reads_customers() then r.description end as description,
       r.lease_epoch, r.lease_holder, (extract(epoch from r.locked_until) * 1000000)::bigint as locked_until_us,
       r.response_status,
       -- A response repeats the merchant's free texts.
       case when r.response_body is null and r.response_status is not null then console.derived_body(
                     case when r.kind in ('capture', 'cancellation') then r.payment_id else r.operation_id end, 'response')
            when console.reads_customers() then r.response_body
            when r.kind = 'account' then jsonb_set_lax(r.response_body::jsonb, '{customerId}',
                     to_jsonb('•••' || right(r.response_body::jsonb ->> 'customerId', 2)), false, 'return_target')::text
            when r.kind not in ('refund', 'transfer', 'withdrawal') then console.without_metadata(r.response_body)
            else (r.response_body::jsonb - '{reason,metadata,description,destination}'::text[])::text end as response_body,
       (extract(epoch from r.created_at) * 1000000)::bigint as created_us,
       (extract(epoch from r.expires_at) * 1000000)::bigint as expires_us
  from tekil.idempotency_record r
  join tekil.merchant m on m.merchant_id = r.merchant_id
  join tekil.currency c on c.code = r.currency
 where r.idempotency_key not like '§%' -- see tekil.internal_key
   and (r.shrunk_at is null or r.shrunk_at is not null); -- lets a search by key use the index of each
grant select on console.idempotency_record to tekil_support, tekil_auditor, tekil_admin;
