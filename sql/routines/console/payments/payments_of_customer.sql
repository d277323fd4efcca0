-- needs: console/version customers/customer_payments_between
-- The payments of the customer with this id: as it is given, in upper case or in lower case.
-- Whoever reads ids masked may ask for one that they were told, and
-- learns no other.
create function console.payments_of_customer(customer text) returns setof uuid
    language sql stable security definer rows 50
    set search_path = pg_catalog
as $$
    select p.operation_id from tekil.customer_payments_between(customer, '-infinity', 'infinity') p
$$;
revoke all on function console.payments_of_customer(text) from public;
grant execute on function console.payments_of_customer(text) to tekil_support, tekil_auditor, tekil_admin;
