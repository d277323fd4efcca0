-- rolling: index tekil.payment_unknown_reason
-- Lets the inbox group Unknown payments by cause without reading their rows. A condition on status would end HOT updates.
create index concurrently payment_unknown_reason on tekil.payment (operation_id) include (unknown_reason) where unknown_reason is not null
