-- The mark of a demo database.

-- name: open_work
-- Whether the demo already has an open Duplicate charge case, and a reversal that waits for approval.
select exists (select from tekil.reconciliation_case c where c.state = 'open' and c.kind = 'duplicate_charge'),
       exists (select from tekil.action_request r
                where r.kind = 'reverse_payment' and r.state = 'pending' and r.expires_at > clock_timestamp())

-- name: request_reversal
-- Requests the reversal of a merchant's latest completed TRY payment as the signed-in operator. No row: there is none yet.
select console.request_action(gen_random_uuid(), 'reverse_payment', p.operation_id::text, (v ->> 'objectVersion')::bigint,
           v ->> 'effectHash', p.amount_minor, 'customer_request', 'The customer cancelled the order before it shipped.', '{}')
       ->> 'outcome'
  from (select x.operation_id, x.amount_minor from console.payment x
         where x.status = 'Completed' and x.currency = 'TRY' and x.merchant = $1 order by x.created_at desc limit 1) p
 cross join lateral console.preview_action('reverse_payment', p.operation_id::text, p.amount_minor, '{}') v
