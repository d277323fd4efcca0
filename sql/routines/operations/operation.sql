-- needs: operations/internal_key
-- Every accepted operation, with one branch for each kind. The engine reads a kind's table only through this view.
-- payment_reference: the provider's id of the charge that it acts on. id_made_at: from when it could have been sent.
-- created_at starts the send deadline, so a withdrawal without approval is always past it.
create or replace view tekil.operation as
select p.operation_id, 'payment' as kind, p.operation_id as payment_id, p.merchant_id, p.idempotency_key, p.provider_id,
       p.amount_minor, p.currency, p.status, p.decline_code, p.failure_code, p.provider_reference, null as payment_reference,
       p.created_at, p.created_at as id_made_at, p.completed_at, false as is_reversed
  from tekil.payment p where p.stage is null
union all
select s.operation_id, s.kind, s.payment_id, s.merchant_id, coalesce(s.merchant_key, tekil.internal_key(s.operation_id)), s.provider_id,
       s.amount_minor, s.currency, s.status, s.decline_code, s.failure_code, s.provider_reference, s.payment_reference,
       s.created_at, least(s.created_at, (select q.created_at from tekil.action_request q where q.request_id = s.operation_id)),
       s.completed_at, false
  from tekil.payment_step s
union all
select f.refund_id, 'refund', f.operation_id, f.merchant_id, coalesce(f.merchant_key, tekil.internal_key(f.refund_id)), f.provider_id,
       f.amount_minor, f.currency, f.status, f.decline_code, f.failure_code, f.provider_reference,
       coalesce(f.charge_reference, (select p.provider_reference from tekil.payment p where p.operation_id = f.operation_id)),
       f.created_at, least(f.created_at, (select q.created_at from tekil.action_request q where q.refund_id = f.refund_id)),
       f.completed_at, f.reversed_at is not null
  from tekil.refund f
union all
select w.withdrawal_id, 'withdrawal', null::uuid, w.merchant_id, w.idempotency_key, w.provider_id, w.amount_minor, w.currency, w.status,
       w.decline_code, w.failure_code, w.provider_reference, null, coalesce(w.sendable_at, '-infinity'), w.created_at, w.completed_at,
       w.returned_at is not null
  from tekil.withdrawal w;
grant select on tekil.operation to tekil_engine;
