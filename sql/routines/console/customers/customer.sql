-- needs: console/customers/shown_customer customers/customer_of customers/customer_recent
-- The customer of a record (see tekil.customer_of); no row if it names nobody. checked_since_us is null unless
-- console.customer_findings leaves out older payments.
create function console.customer(anchor text) returns table (merchant text, customer_id text, wallets bigint[], checked_since_us bigint)
    language sql stable security definer rows 1
    set search_path = pg_catalog
as $$
    select m.name, console.shown_customer(c.customer_id), c.wallets,
           (extract(epoch from nullif(r.since, '-infinity')) * 1000000)::bigint
      from tekil.customer_of(anchor) c join tekil.merchant m on m.merchant_id = c.merchant_id
     cross join lateral tekil.customer_recent(c) r (since)
$$;
revoke all on function console.customer(text) from public;
grant execute on function console.customer(text) to tekil_support, tekil_auditor, tekil_admin;
