-- The current state of merchants' own operations of the kinds :kind, by id or by key; 'payment' also finds a staged one. A payment
-- outlives its key's record; of a key that was used again, the latest one is found. Any other kind that has ended gets its
-- stored response. The refunded amount is not part of the body, which is also a response.
-- A final response to a POST (:is_response) must equal its replays, so it gains no members here.
-- parameters: merchant[] id[] key[] kind[] is_response[]
with input as (
    select * from unnest(:merchant::bigint[], :id::uuid[], :key::text[], :kind::text[], :is_response::boolean[]) with ordinality
        as i (merchant_id, operation_id, idempotency_key, kind, is_response, ord)),
found as (
    select i.ord, i.kind as wanted, i.is_response, r.* from input i
     cross join lateral (
           select x.* from tekil.idempotency_record x where x.operation_id = i.operation_id and x.merchant_id = i.merchant_id
           union all
           select x.* from tekil.key_record(i.merchant_id, i.idempotency_key) x where i.operation_id is null) r
     where r.kind = i.kind or i.kind = 'payment' and r.kind in ('authorization', 'checkout'))
select r.ord, r.operation_id,
       case when not r.is_response or r.completed_at is null then tekil.versioned_json(r.merchant_id, j.body)
            else coalesce(case r.response_status when 402 then r.response_body end, j.body) end,
       (select tekil.amount_text(p.refunded_minor, c.exponent) from tekil.currency c where c.code = p.currency and p.refunded_minor > 0),
       k.response_status, r.status, r.provider_id, (extract(epoch from r.locked_until - clock_timestamp()) * 1000)::bigint,
       (extract(epoch from clock_timestamp() - r.created_at) * 1000)::bigint, r.lease_holder is not null
  from found r
  left join tekil.payment p on p.operation_id = coalesce(r.payment_id, r.operation_id)
  left join lateral (select x.response_status, x.response_body from tekil.key_response x
                      where r.wanted <> 'payment' and x.operation_id = r.operation_id offset 0) k on true
 cross join lateral (select
       case when r.kind = 'refund' then tekil.refund_body(r.operation_id)
            when k.response_body is not null then k.response_body
            when r.kind = 'withdrawal' then tekil.withdrawal_body(r.merchant_id, r.operation_id)
            when p.stage is not null then tekil.staged_json(p.operation_id)
            else tekil.with_charged(tekil.payment_body(r.operation_id, r.status, r.invoice_id, r.invoice_is_number, r.amount_minor,
                     r.currency, p.provider_reference, p.decline_code, p.failure_code, r.created_at, r.completed_at,
                     coalesce(p.metadata, r.metadata)),
                     p.captured_minor, r.currency) end as body offset 0) j
union all
select i.ord, p.operation_id,
       tekil.versioned_json(i.merchant_id,
           case when p.stage is not null then tekil.staged_json(p.operation_id)
                else tekil.with_charged(tekil.payment_body(p.operation_id, p.status, p.invoice_id, p.invoice_is_number, p.amount_minor,
                         p.currency, p.provider_reference, p.decline_code, p.failure_code, p.created_at, p.completed_at, p.metadata),
                         p.captured_minor, p.currency) end),
       (select tekil.amount_text(p.refunded_minor, c.exponent) from tekil.currency c where c.code = p.currency and p.refunded_minor > 0),
       null, p.status, p.provider_id, null, 0, false
  from input i
 cross join lateral (
       select x.operation_id, x.stage, x.status, x.invoice_id, x.invoice_is_number, x.amount_minor, x.currency, x.provider_reference,
       x.decline_code,
              x.failure_code, x.created_at, x.completed_at, x.metadata, x.captured_minor, x.refunded_minor, x.provider_id
         from tekil.payment x where x.operation_id = i.operation_id and x.merchant_id = i.merchant_id
       union all
       (select x.operation_id, x.stage, x.status, x.invoice_id, x.invoice_is_number, x.amount_minor, x.currency, x.provider_reference,
       x.decline_code,
               x.failure_code, x.created_at, x.completed_at, x.metadata, x.captured_minor, x.refunded_minor, x.provider_id
          from (select * from tekil.payment_by_key k where k.idempotency_key = i.idempotency_key offset 0) x
         where i.operation_id is null and x.merchant_id = i.merchant_id order by x.created_at desc limit 1)) p
 where i.ord not in (select f.ord from found f)
