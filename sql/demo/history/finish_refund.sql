-- Sends the refund $1 as the engine $3 and books the bank's response $2. Without a response it becomes Unknown.
select f.status
  from tekil.refund r
  join tekil.currency c on c.code = r.currency
 cross join lateral tekil.open_attempts(array[r.refund_id], '{1}',
           array[json_build_object('operationId', r.refund_id, 'originalOperationId', r.operation_id,
               'amount', tekil.amount_text(r.amount_minor, c.exponent), 'currency', r.currency)::text],
           $3::uuid, '30 seconds', '0.5 seconds') a
 cross join lateral tekil.finish_operations(array[r.refund_id], '{1}', array[a.attempt],
           array[replace(coalesce($2::text::jsonb ->> 'status', 'unknown'), 'refunded', 'captured')],
           array[$2::text::jsonb ->> 'providerReference'], array[case when $2::text is null then 'no_answer' end],
           array[case when $2::text is not null then 201 end], array[$2::text], $3::uuid, '{false}') f
 where r.refund_id = $1::uuid
