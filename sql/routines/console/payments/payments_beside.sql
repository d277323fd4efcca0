-- needs: console/version
-- The payments of the same customer as this payment, this one among them: also for those who read the customer masked.
create function console.payments_beside(operation uuid) returns setof uuid
    language sql stable security definer rows 50
    set search_path = pg_catalog
as $$
    select o.operation_id
      from tekil.payment p join tekil.payment o on o.customer_id = p.customer_id
     where p.operation_id = payments_beside.operation
$$;
revoke all on function console.payments_beside(uuid) from public;
grant execute on function console.payments_beside(uuid) to tekil_support, tekil_auditor, tekil_admin;
