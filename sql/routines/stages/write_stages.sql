-- needs: payments/accept_row
-- Gives each new authorization and checkout its staged row and its first step. A checkout's page is overdue after
-- the longest wait that a client may ask for; see tekil.end_overdue_stages.
create or replace function tekil.write_stages(written tekil.accept_row[]) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    with started as (
        select p.*, r.kind, r.checkout::jsonb
          from unnest(written) w join tekil.payment p on p.operation_id = w.operation_id
          join tekil.idempotency_record r on r.operation_id = w.operation_id and r.kind <> 'payment'),
    staged as (
        insert into tekil.staged_payment (payment_id, provider_id, is_manual, saves_method, return_url, reached, created_at,
            offers_instalments, may_be_delayed, overdue_at)
        select s.operation_id, s.provider_id, coalesce(s.checkout -> 'isManual', 'true')::boolean,
               coalesce(s.checkout -> 'saveMethod', 'false')::boolean, s.checkout ->> 'returnUrl', s.status, s.created_at,
               (s.checkout ? 'offersInstalments') is true, (s.checkout ->> 'paymentMethods' <> 'card') is true,
               case when s.kind = 'checkout' and s.completed_at is null then s.created_at + interval '30 seconds' end
          from started s)
    insert into tekil.payment_step (operation_id, payment_id, kind, merchant_id, merchant_key, requested_by, provider_id, amount_minor,
        currency, status, decline_code, created_at, completed_at)
    select s.operation_id, s.operation_id, s.kind, s.merchant_id, s.idempotency_key, 'merchant ' || s.merchant_id, s.provider_id,
           s.amount_minor, s.currency, s.status, s.decline_code, s.created_at, s.completed_at
      from started s;
end
$$;
revoke all on function tekil.write_stages from public;
grant execute on function tekil.write_stages to tekil_engine;
