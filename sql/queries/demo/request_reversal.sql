-- Requests the reversal of a merchant's latest completed TRY payment as the signed-in operator. No row: there is none yet.
select console.request_action(gen_random_uuid(), 'reverse_payment', p.operation_id::text, (v ->> 'objectVersion')::bigint,
           v ->> 'effectHash', p.amount_minor, 'customer_request', 'The customer cancelled the order before it shipped.', '{}')
       ->> 'outcome'
  from (select x.operation_id, x.amount_minor from console.payment x
         where x.status = 'Completed' and x.currency = 'TRY' and x.merchant = $1 order by x.created_at desc limit 1) p
 cross join lateral console.preview_action('reverse_payment', p.operation_id::text, p.amount_minor, '{}') v
