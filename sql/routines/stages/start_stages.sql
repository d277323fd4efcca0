-- The accept of authorizations and checkouts, after tekil.accept_payments has treated them like charges: each new payment
-- becomes staged and gets its first step. Its reservation may outlive the step, so it is indexed.
create or replace function tekil.start_stages(operation_ids uuid[]) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    perform tekil.expand_payments(array(
        select i.id from unnest(operation_ids) i (id) join tekil.idempotency_record r on r.operation_id = i.id and r.kind <> 'payment'));
    with started as (
        update tekil.payment p set stage = p.status
          from unnest(operation_ids) i (id) join tekil.idempotency_record r on r.operation_id = i.id and r.kind <> 'payment'
         where p.operation_id = i.id and p.stage is null
        returning p.*, r.kind, r.checkout::jsonb),
    staged as (
        insert into tekil.staged_payment (payment_id, provider_id, is_manual, saves_method, return_url, reached, created_at)
        select s.operation_id, s.provider_id, coalesce(s.checkout -> 'isManual', 'true')::boolean,
               coalesce(s.checkout -> 'saveMethod', 'false')::boolean, s.checkout ->> 'returnUrl', s.status, s.created_at
          from started s),
    reserved as (
        update tekil.stored_reservation b set is_indexed = true from started s where b.operation_id = s.operation_id)
    insert into tekil.payment_step (operation_id, payment_id, kind, merchant_id, merchant_key, requested_by, provider_id, amount_minor,
        currency, status, decline_code, created_at, completed_at)
    select s.operation_id, s.operation_id, s.kind, s.merchant_id, s.idempotency_key, 'merchant ' || s.merchant_id, s.provider_id,
           s.amount_minor, s.currency, s.status, s.decline_code, s.created_at, s.completed_at
      from started s;
end
$$;
revoke all on function tekil.start_stages from public;
grant execute on function tekil.start_stages to tekil_engine;
