-- needs: console/version customers/customer_of customers/customer_recent customers/customer_payments
-- The accounts other than wallets from which a customer's recent payments were made, at most 10.
create function console.customer_accounts(anchor text) returns setof bigint
    language sql stable security definer rows 2
    set search_path = pg_catalog
as $$
    select distinct (p.paid).account_id
      from tekil.customer_of(anchor) c, tekil.customer_payments(c, tekil.customer_recent(c), 'infinity') p
     where c.customer_id is not null and (p.paid).source = 'account' and (p.paid).account_id <> all (c.wallets)
     order by 1 limit 10
$$;
revoke all on function console.customer_accounts(text) from public;
grant execute on function console.customer_accounts(text) to tekil_support, tekil_auditor, tekil_admin;
