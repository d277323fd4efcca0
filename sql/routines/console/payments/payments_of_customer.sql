-- needs: console/version
-- The payments of the customer with exactly this id. Whoever reads ids masked may ask for one that they were told, and
-- learns no other.
create function console.payments_of_customer(customer text) returns setof uuid
    language sql stable security definer rows 50
    set search_path = pg_catalog
as $$
    select p.operation_id from tekil.payment p where p.customer_id = payments_of_customer.customer
$$;
revoke all on function console.payments_of_customer(text) from public;
grant execute on function console.payments_of_customer(text) to tekil_support, tekil_auditor, tekil_admin;
