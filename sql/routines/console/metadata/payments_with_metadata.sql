-- needs: console/metadata/with_metadata
-- The payments that console.with_metadata finds, by their own metadata or a refund's.
create function console.payments_with_metadata(name text, value text) returns table (operation_id uuid)
    language sql stable security definer rows 50
    set search_path = pg_catalog
as $$
    select distinct case m.kind when 'refund' then (select f.operation_id from tekil.refund f where f.refund_id = m.id) else m.id end
      from console.with_metadata(name, value) m where m.kind in ('payment', 'refund')
$$;
revoke all on function console.payments_with_metadata from public;
grant execute on function console.payments_with_metadata to tekil_support, tekil_auditor, tekil_admin;
