-- needs: console/version bulk/item_json bulk/resolution_items
-- The payments of a bulk request, as a JSON array in the form of its preview. Before the decision, a payment that has changed since
-- the request was made has the state `changed`: it would be skipped.
create function console.action_items(request uuid) returns jsonb
    language sql stable security definer
    set search_path = pg_catalog
as $$
    with asked as (select r.kind, r.state = 'pending' as is_pending from tekil.action_request r where r.request_id = request),
    items as materialized (select * from tekil.action_item i where i.request_id = request),
    latest as materialized (
        select c.* from asked a
         cross join lateral tekil.resolution_items(array(select i.operation_id from items i), a.kind = 'resolve_many_charged') c
         where a.is_pending)
    select coalesce(jsonb_agg(jsonb_strip_nulls((select j.facts from tekil.item_json j where j.operation_id = i.operation_id)
               || jsonb_build_object('amountMinor', i.amount_minor, 'conflict', coalesce(c.conflict, i.conflict),
                      'providerEvidence', coalesce(c.provider_evidence, i.provider_evidence), 'code', i.code, 'detail', i.detail,
                      'state', case when a.is_pending and c.item_hash is distinct from i.item_hash then 'changed' else i.state end))), '[]')
      from asked a cross join items i left join latest c on c.operation_id = i.operation_id
$$;
revoke all on function console.action_items(uuid) from public;
grant execute on function console.action_items(uuid) to tekil_support, tekil_auditor, tekil_admin;
