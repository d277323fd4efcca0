-- The current state of merchants' own operations of the kinds $4, by id or by key. A payment outlives its key's record; of a
-- key that was used again, the latest one is found. The refunded amount is not part of the body, which is also a response.
with input as (
    select * from unnest($1::bigint[], $2::uuid[], $3::text[], $4::text[]) with ordinality
        as i (merchant_id, operation_id, idempotency_key, kind, ord)),
found as (
    select i.ord, r.* from input i
      join tekil.idempotency_record r on r.operation_id = i.operation_id and r.merchant_id = i.merchant_id and r.kind = i.kind
    union all
    select i.ord, r.* from input i
      join tekil.idempotency_record r on r.merchant_id = i.merchant_id and r.idempotency_key = i.idempotency_key and r.kind = i.kind
     where i.operation_id is null)
select r.ord, r.operation_id,
       case r.kind when 'refund' then tekil.refund_body(r.operation_id)
       else tekil.with_charged(tekil.payment_body(r.operation_id, coalesce(tekil.merchant_status(r.operation_id), r.status), r.invoice_id,
           r.invoice_is_number, r.amount_minor, r.currency, p.provider_reference, p.decline_code, p.failure_code, r.created_at,
           r.completed_at), p.captured_minor, r.currency) end,
       (select tekil.amount_text(p.refunded_minor, c.exponent) from tekil.currency c where c.code = p.currency and p.refunded_minor > 0),
       r.status, r.provider_id, (extract(epoch from r.locked_until - clock_timestamp()) * 1000)::bigint,
       (extract(epoch from clock_timestamp() - r.created_at) * 1000)::bigint, r.lease_holder is not null
  from found r
  left join tekil.payment p on p.operation_id = r.operation_id
union all
select i.ord, p.operation_id,
       tekil.with_charged(tekil.payment_body(p.operation_id, tekil.merchant_status(p.operation_id), p.invoice_id, p.invoice_is_number,
           p.amount_minor, p.currency, p.provider_reference, p.decline_code, p.failure_code, p.created_at, p.completed_at),
           p.captured_minor, p.currency),
       (select tekil.amount_text(p.refunded_minor, c.exponent) from tekil.currency c where c.code = p.currency and p.refunded_minor > 0),
       p.status, p.provider_id, null, 0, false
  from input i
 cross join lateral (
       select x.* from tekil.payment x where x.operation_id = i.operation_id and x.merchant_id = i.merchant_id
       union all
       (select x.* from tekil.payment x where x.idempotency_key = i.idempotency_key and x.merchant_id = i.merchant_id
         order by x.created_at desc limit 1)) p
 where i.ord not in (select f.ord from found f)
