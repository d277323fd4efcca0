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
