-- rolling: index tekil.refund_list
create index concurrently refund_list on tekil.refund (created_at, refund_id)
