-- needs: console/metadata/metadata_of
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
revoke all on function console.payment_metadata from public;
grant execute on function console.payment_metadata to tekil_support, tekil_auditor, tekil_admin;
