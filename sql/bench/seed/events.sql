-- Seeds the events that are stored: the silence behind an Unknown payment.
insert into tekil.key_event (merchant_id, idempotency_key, operation_id, kind, instance_id, facts, at)
select d.merchant_id, d.idempotency_key, d.operation_id, 'no_answer', $1, '{"attempt": 1, "proof": "unknown"}', d.ended_at
  from bench_draft d where d.status = 'Unknown'
