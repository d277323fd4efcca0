-- The staged payments that are Unknown. `since` is the start of the step that has no outcome, or of the doubt: a hold may be
-- days older. open_id is that step, if there is one.
create or replace view tekil.unknown_staged_payment as
select p.operation_id, p.merchant_id, p.idempotency_key, p.provider_id, p.invoice_id, p.amount_minor, p.currency, p.created_at,
       coalesce(o.created_at, p.updated_at) as since, o.operation_id as open_id, p.unknown_reason
  from tekil.payment p
  left join lateral (select x.operation_id, x.created_at from tekil.payment_step x
                      where x.payment_id = p.operation_id and x.completed_at is null limit 1) o on true
 where p.stage = 'Unknown';
