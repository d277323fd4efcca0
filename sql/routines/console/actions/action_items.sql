-- needs: console/version bulk/item_json bulk/resolution_items evidence/outcome_evidence
-- The items of a bulk request, as a JSON array in the form of its preview. Before the decision, an item that has changed since
-- the request was made has the state `changed`: it would be skipped.
create function console.action_items(request uuid) returns jsonb
    language sql stable security definer
    set search_path = pg_catalog
    set jit = off
as $$
    with asked as (select k.item_kind, r.state = 'pending' as is_pending
                     from tekil.action_request r join tekil.action_kind k on k.kind = r.kind where r.request_id = request),
    items as materialized (select i.*, coalesce(i.kind, a.item_kind) as outcome from asked a, tekil.action_item i where i.request_id = request),
    latest as materialized (
        select c.* from (select array_agg(i.operation_id) as ids, array_agg(i.outcome) as kinds from asked a, items i where a.is_pending) w
         cross join lateral tekil.resolution_items(w.ids, w.kinds, null) c)
    select coalesce(jsonb_agg(jsonb_strip_nulls((select j.facts from tekil.item_json j where j.operation_id = i.operation_id)
               || jsonb_build_object('amountMinor', i.amount_minor, 'conflict', coalesce(c.conflict, i.conflict), 'kind', i.outcome,
                      'operation', c.operation, 'providerEvidence', coalesce(c.provider_evidence, i.provider_evidence),
                      'evidence', case when num_nonnulls(c.conflict, i.conflict, c.provider_evidence) > 0 or i.code in ('stale', 'contrary_evidence')
                                       then tekil.outcome_evidence(i.operation_id) end,
                      'code', i.code, 'detail', i.detail,
                      'state', case when a.is_pending and c.item_hash is distinct from i.item_hash then 'changed' else i.state end))), '[]')
      from asked a cross join items i left join latest c on c.operation_id = i.operation_id
$$;
revoke all on function console.action_items(uuid) from public;
grant execute on function console.action_items(uuid) to tekil_support, tekil_auditor, tekil_admin;
