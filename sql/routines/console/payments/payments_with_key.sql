-- needs: console/version payments/payment_by_key
-- The payments under an idempotency key, of every merchant. A search for the key in console.payment reads a whole index instead.
create function console.payments_with_key(key text) returns table (operation_id uuid)
    language sql stable security definer rows 2
    set search_path = pg_catalog
as $$
    select p.operation_id from tekil.payment_by_key p where p.idempotency_key = key
$$;
revoke all on function console.payments_with_key from public;
grant execute on function console.payments_with_key to tekil_support, tekil_auditor, tekil_admin;
