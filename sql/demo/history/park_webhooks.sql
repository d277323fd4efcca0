-- Parks the webhooks of three payments, whose retries ran out a day before $1.
insert into tekil.webhook_delivery (operation_id, sequence, merchant_id, kind, body, state, tries, next_at, retry_until, last_error, created_at)
select p.operation_id, p.message_sequence, p.merchant_id, 'PaymentCompleted',
       tekil.message_json('PaymentCompleted', p.completed_at, p.message_sequence,
           tekil.payment_body(p.operation_id, p.status, p.invoice_id, p.invoice_is_number, p.amount_minor, p.currency,
               p.provider_reference, p.decline_code, p.failure_code, p.created_at, p.completed_at, p.metadata)),
       'parked', 30, p.completed_at + interval '72 hours', p.completed_at + interval '72 hours', 'HTTP 500', p.completed_at
  from tekil.payment p join tekil.webhook_endpoint e on e.merchant_id = p.merchant_id
 where p.status = 'Completed' and p.created_at < $1::timestamptz - interval '4 days' order by p.created_at desc limit 3
