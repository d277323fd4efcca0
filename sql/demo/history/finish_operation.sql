-- Sends the waiting operation $1 as the engine $3 and books the bank's response $2. Without a response it becomes Unknown.
select f.status
  from tekil.operation o
  join tekil.idempotency_record r on r.operation_id = o.operation_id
  join tekil.currency c on c.code = o.currency
 cross join lateral tekil.open_attempts(array[o.operation_id], array[r.lease_epoch],
           array[json_strip_nulls(json_build_object('operationId', o.operation_id, 'originalOperationId', o.payment_id,
               'amount', tekil.amount_text(o.amount_minor, c.exponent), 'currency', o.currency))::text],
           $3::uuid, '30 seconds', '0.5 seconds') a
 cross join lateral tekil.finish_operations(array[o.operation_id], array[r.lease_epoch], array[a.attempt],
           array[regexp_replace(coalesce($2::text::jsonb ->> 'status', 'unknown'), 'refunded|paid|canceled', 'captured')],
           array[$2::text::jsonb ->> 'providerReference'], array[case when $2::text is null then 'no_answer' end],
           array[case when $2::text is not null then 201 end], array[$2::text], $3::uuid, '{false}') f
 where o.operation_id = $1::uuid
