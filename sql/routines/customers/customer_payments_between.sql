-- The payments created in [since, until) of the customer with this id: as it is given, in upper case or in lower case.
-- It has no SET clause, so that it is inlined.
create or replace function tekil.customer_payments_between(customer text, since timestamptz, until timestamptz)
    returns table (operation_id uuid, created_at timestamptz)
    language sql stable
as $$
    select p.operation_id, p.created_at from tekil.payment p
     where p.customer_id = any (array[customer, pg_catalog.upper(customer collate "C"), pg_catalog.lower(customer collate "C")] collate "default")
       and p.created_at >= since and p.created_at < until
$$;
revoke all on function tekil.customer_payments_between from public;
