-- One message with its payload. The first columns are those of list.sql. The outbox and webhooks are found by their payment.
select m.id, m.stage, m.operation_id::text, m.type, m.state, m.tries, m.next_us, m.created_us, m.last_error, m.merchant,
       m.invoice_id, m.is_blocked, m.retry_until_us, c.payload, c.payload_bytes, c.endpoint
  from console.message m cross join console.message_content c
 where m.stage = :stage and m.message_id = :message_id and (m.stage = 'queue' or m.operation_id = :operation_id::uuid)
   and c.stage = :stage and c.message_id = :message_id and (c.stage = 'queue' or c.operation_id = :operation_id::uuid)
