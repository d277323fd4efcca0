-- Merchants' metadata, for the roles that may read it.

-- The metadata of the payment, refund, transfer or withdrawal with this id, by name. None for a caller who may not read customer data.
create function console.metadata_of(id uuid) returns table (name text, value text)
    language sql stable security definer rows 5
    set search_path = pg_catalog
as $$
    select e.key, e.value
      from json_each_text(coalesce((select p.metadata from tekil.payment p where p.operation_id = id),
                                   (select f.metadata from tekil.refund f where f.refund_id = id),
                                   (select t.metadata from tekil.merchant_transfer t where t.transfer_id = id),
                                   (select w.metadata from tekil.withdrawal w where w.withdrawal_id = id))::json) e
     where console.reads_customers()
$$;
grant execute on function console.metadata_of to tekil_support, tekil_auditor, tekil_admin;

-- The metadata of a payment, and then that of each of its refunds.
create function console.payment_metadata(id uuid) returns table (name text, value text, refund_id uuid)
    language sql stable security definer rows 5
    set search_path = pg_catalog
as $$
    select m.name, m.value, o.refund_id
      from (select null::uuid, null::timestamptz
            union all
            select f.refund_id, f.created_at from tekil.refund f where f.operation_id = id and f.metadata is not null) o (refund_id, created_at)
     cross join lateral console.metadata_of(coalesce(o.refund_id, id)) m
     order by o.created_at nulls first, o.refund_id, m.name
$$;
grant execute on function console.payment_metadata to tekil_support, tekil_auditor, tekil_admin;

-- The payments that console.with_metadata finds, by their own metadata or a refund's.
create function console.payments_with_metadata(name text, value text) returns table (operation_id uuid)
    language sql stable security definer rows 50
    set search_path = pg_catalog
as $$
    select distinct case m.kind when 'refund' then (select f.operation_id from tekil.refund f where f.refund_id = m.id) else m.id end
      from console.with_metadata(name, value) m where m.kind in ('payment', 'refund')
$$;
grant execute on function console.payments_with_metadata to tekil_support, tekil_auditor, tekil_admin;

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
grant execute on function console.with_metadata to tekil_support, tekil_auditor, tekil_admin;

-- A response without its metadata. It is kept for programs of earlier releases; views use console.shown_response.
create function console.without_metadata(body text) returns text
    language sql immutable strict security definer
    set search_path = pg_catalog
    return tekil.without_metadata(body);
grant execute on function console.without_metadata to tekil_support, tekil_auditor, tekil_admin;
