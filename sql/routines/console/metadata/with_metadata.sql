-- needs: console/people/reads_customers
-- The payments, refunds, transfers and withdrawals whose metadata has exactly this value under this name; under any if it is null.
-- kind is payment, refund, transfer or withdrawal. At most 1,000 rows, and none for a caller who may not read customer data.
create function console.with_metadata(name text, value text) returns table (kind text, id uuid)
    language sql stable security definer rows 50
    set search_path = pg_catalog
as $$
    select distinct m.kind collate "default", m.id
      from ((select x.kind, x.id from tekil.metadata_pair x where x.value = with_metadata.value and x.name = with_metadata.name
              order by x.merchant_id desc, x.kind desc, x.created_at desc limit 1000)
            union all
            (select x.kind, x.id from tekil.metadata_pair x where x.value = with_metadata.value and with_metadata.name is null
              order by x.name desc, x.merchant_id desc, x.kind desc, x.created_at desc limit 1000)) m
     where console.reads_customers()
$$;
revoke all on function console.with_metadata from public;
grant execute on function console.with_metadata to tekil_support, tekil_auditor, tekil_admin;
