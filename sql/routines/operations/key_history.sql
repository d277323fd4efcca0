-- needs: compact/provider_attempt payments/payment_by_key
-- Every event of a key: the stored ones, and the ordinary ones, which are derived from the rows that hold their facts.
create or replace view tekil.key_history as
select k.event_id, k.merchant_id, k.idempotency_key, k.operation_id, k.kind, k.instance_id, k.facts, k.at from tekil.key_event k
union all
select r.claim_event, r.merchant_id, r.idempotency_key, r.operation_id, 'claimed', r.claimed_by, '{}', r.created_at
  from tekil.idempotency_record r
 where r.claim_event is not null and not exists (select from tekil.payment p where p.operation_id = r.operation_id)
   and (r.shrunk_at is null or r.shrunk_at is not null) -- lets a search by key use the index of each
union all
select e.event_id, p.merchant_id, p.idempotency_key, p.operation_id, e.kind, e.instance_id, '{}', e.at
  from tekil.payment_by_key p
  left join tekil.stored_attempt a on a.operation_id = p.operation_id and a.attempt = 1 and p.accepted_at is null
 cross join lateral (values
           (p.claim_event, 'claimed', coalesce(p.claimed_by, p.accepted_by, a.instance_id), p.created_at),
           (p.accept_event, 'accepted', coalesce(p.accepted_by, a.instance_id), coalesce(p.accepted_at, a.started_at)))
       as e (event_id, kind, instance_id, at)
 where e.event_id is not null
union all
select e.event_id, p.merchant_id, p.idempotency_key, p.operation_id, e.kind, a.instance_id, e.facts, e.at
  from tekil.payment_by_key p
  join tekil.provider_attempt a on a.operation_id = p.operation_id
 cross join lateral (values
           (a.start_event, 'attempt', jsonb_build_object('attempt', a.attempt), a.started_at),
           (a.end_event, 'answer',
            jsonb_strip_nulls(jsonb_build_object('attempt', a.attempt, 'httpStatus', a.http_status, 'code', a.why,
                'proof', case p.status when 'Completed' then 'captured' else 'declined' end,
                'providerReference', p.provider_reference)), a.ended_at)) as e (event_id, kind, facts, at)
 where e.event_id is not null
union all
select a.start_event, p.merchant_id, p.idempotency_key, p.operation_id, 'refund', a.instance_id,
       jsonb_build_object('refundId', f.refund_id, 'step', 'attempt', 'attempt', a.attempt), a.started_at
  from tekil.payment_by_key p
  join tekil.refund f on f.operation_id = p.operation_id
  join tekil.stored_attempt a on a.operation_id = f.refund_id and a.start_event is not null
union all
select a.start_event, p.merchant_id, p.idempotency_key, p.operation_id, 'step', a.instance_id,
       jsonb_build_object('stepId', o.operation_id, 'step', o.kind, 'attempt', a.attempt), a.started_at
  from tekil.payment_by_key p
  join tekil.payment_step o on o.payment_id = p.operation_id and o.operation_id <> o.payment_id
  join tekil.stored_attempt a on a.operation_id = o.operation_id and a.start_event is not null
union all
select a.start_event, w.merchant_id, w.idempotency_key, w.withdrawal_id, 'attempt', a.instance_id,
       jsonb_build_object('attempt', a.attempt), a.started_at
  from tekil.withdrawal w join tekil.stored_attempt a on a.operation_id = w.withdrawal_id and a.start_event is not null;
grant select on tekil.key_history to tekil_engine;
