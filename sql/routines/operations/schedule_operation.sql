-- needs: operations/claim_keys operations/operation
-- Hands an accepted operation that no merchant requested to the engines: it gets a record that is due at once.
create or replace function tekil.schedule_operation(id uuid, account bigint, description text) returns void
    language sql
    set search_path = pg_catalog
as $$
    select from tekil.claim_keys(array(
        select row (o.merchant_id, o.idempotency_key, id, o.kind, o.payment_id, 0, sha256(''), account, o.provider_id, null,
                    p.payment_type, p.invoice_id, p.invoice_is_number, o.amount_minor, o.currency, schedule_operation.description,
                    null, null, null, null, null, null)::tekil.claim_row
          from tekil.operation o join tekil.payment p on p.operation_id = o.payment_id where o.operation_id = id), null, '0')
$$;
revoke all on function tekil.schedule_operation from public;
grant execute on function tekil.schedule_operation to tekil_engine;
