-- rolling: index tekil.payment_step_key
create index concurrently payment_step_key on tekil.payment_step (merchant_key collate "C")
    where kind in ('capture', 'cancellation') and completed_at is not null and merchant_key is not null
