-- The merchant API's refunds.

-- name: page
-- A page of a payment's refunds as JSON with their cursors, newest first, after the refund $3. No row: this merchant has no
-- such payment, or the cursor is not the payment's. An empty page is one row of nulls.
select tekil.versioned_json($1, e.body), e.refund_id::text
  from tekil.payment p
  left join tekil.refund s on s.refund_id = $3::uuid and s.operation_id = p.operation_id
  left join lateral (
       select tekil.refund_json(r) as body, r.refund_id, r.created_at from tekil.refund r
        where r.operation_id = p.operation_id and r.charge_reference is null
          and (s.refund_id is null or (r.created_at, r.refund_id) < (s.created_at, s.refund_id))
        order by r.created_at desc, r.refund_id desc limit $4) e on true
 where p.merchant_id = $1 and p.operation_id = $2 and ($3::uuid is null or s.refund_id is not null)
 order by e.created_at desc, e.refund_id desc

-- name: look_up
-- The current state of a merchant's refund of this payment.
select tekil.versioned_json($1, tekil.refund_body($3))
 where exists (select from tekil.refund f where f.refund_id = $3 and f.operation_id = $2 and f.merchant_id = $1 and f.charge_reference is null)
    or exists (select from tekil.idempotency_record r
                where r.operation_id = $3 and r.kind = 'refund' and r.payment_id = $2 and r.merchant_id = $1
                  and r.idempotency_key <> tekil.internal_key($3))
