-- The public type of a message: PaymentCompleted is payment.completed. One expression, so that statements inline it.
create or replace function tekil.message_type(kind text) returns text
    language sql immutable parallel safe
    return case when kind = 'PaymentCaptureFailed' then 'payment.capture_failed'
                when kind = 'PaymentCancellationFailed' then 'payment.cancellation_failed'
                when kind = 'WebhookTest' then 'webhook.test'
                when starts_with(kind, 'Payment') then 'payment.' || lower(substr(kind, 8) collate "C")
                when starts_with(kind, 'Dispute') then 'dispute.' || lower(substr(kind, 8) collate "C")
                when starts_with(kind, 'Withdrawal') then 'withdrawal.' || lower(substr(kind, 11) collate "C")
                else 'refund.' || lower(substr(kind, 7) collate "C") end;
revoke all on function tekil.message_type(text) from public;
grant execute on function tekil.message_type(text) to tekil_engine;
