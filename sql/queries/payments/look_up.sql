-- The current state of payments that merchants ask for, by operation id or by key, within the merchant's own.
-- The last column is the refunded amount, if there is one. It is not part of the body, which also serves as a stored response.
with input as (
    select * from unnest($1::bigint[], $2::uuid[], $3::text[]) with ordinality
        as i (merchant_id, operation_id, idempotency_key, ord)),
found as (
    select i.ord, r.* from input i
      join tekil.idempotency_record r on r.operation_id = i.operation_id and r.merchant_id = i.merchant_id
     where r.kind = 'payment'
    union all
    select i.ord, r.* from input i
      join tekil.idempotency_record r on r.merchant_id = i.merchant_id and r.idempotency_key = i.idempotency_key
     where i.operation_id is null and r.kind = 'payment')
select r.ord, r.operation_id,
       tekil.with_charged(tekil.payment_body(r.operation_id, r.status, r.invoice_id, r.invoice_is_number, r.amount_minor, r.currency,
           p.provider_reference, p.decline_code, p.failure_code, r.created_at, r.completed_at), p.captured_minor, r.currency), r.status, r.provider_id,
       (extract(epoch from r.locked_until - clock_timestamp()) * 1000)::bigint,
       (extract(epoch from clock_timestamp() - r.created_at) * 1000)::bigint, r.lease_holder is not null,
       (select tekil.amount_text(p.refunded_minor, c.exponent) from tekil.currency c where c.code = p.currency and p.refunded_minor > 0)
  from found r
  left join tekil.payment p on p.operation_id = r.operation_id
union all
-- Its key's record has gone with its retention; the payment stays. Of a key that was used again, this is the latest.
select i.ord, p.operation_id,
       tekil.with_charged(tekil.payment_body(p.operation_id, p.status, p.invoice_id, p.invoice_is_number, p.amount_minor, p.currency,
           p.provider_reference, p.decline_code, p.failure_code, p.created_at, p.completed_at), p.captured_minor, p.currency), p.status, p.provider_id,
       null, 0, false,
       (select tekil.amount_text(p.refunded_minor, c.exponent) from tekil.currency c where c.code = p.currency and p.refunded_minor > 0)
  from input i
 cross join lateral (
       select x.* from tekil.payment x where x.operation_id = i.operation_id and x.merchant_id = i.merchant_id
       union all
       (select x.* from tekil.payment x where x.idempotency_key = i.idempotency_key and x.merchant_id = i.merchant_id
         order by x.created_at desc limit 1)) p
 where i.ord not in (select f.ord from found f)
