-- needs: console/version
-- The payments of the customer of an invoice, named as "merchant/invoice": for those who read the customer masked.
create function console.payments_of_invoices_customer(invoice text) returns setof uuid
    language sql stable security definer rows 50
    set search_path = pg_catalog
as $$
    select o.operation_id
      from tekil.merchant m
     cross join lateral (select p.customer_id from tekil.payment p
                          where p.merchant_id = m.merchant_id and p.invoice_id = substr(invoice, length(m.name) + 2)
                            and p.customer_id is not null offset 0) c
      join tekil.payment o on o.customer_id = c.customer_id
     where starts_with(invoice, m.name || '/')
$$;
revoke all on function console.payments_of_invoices_customer(text) from public;
grant execute on function console.payments_of_invoices_customer(text) to tekil_support, tekil_auditor, tekil_admin;
