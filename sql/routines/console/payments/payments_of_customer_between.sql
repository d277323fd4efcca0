-- needs: console/version customers/customer_payments_between
-- The part of console.payments_of_customer that was created in [since, until).
create function console.payments_of_customer_between(customer text, since timestamptz, until timestamptz) returns setof uuid
    language plpgsql stable security definer rows 50
    set search_path = pg_catalog
    set plan_cache_mode = force_generic_plan
as $$
begin
    return query select p.operation_id from tekil.customer_payments_between(customer, since, until) p;
end
$$;
revoke all on function console.payments_of_customer_between from public;
grant execute on function console.payments_of_customer_between to tekil_support, tekil_auditor, tekil_admin;
