-- needs: people/tell_key people/uuid_of evidence/outcome_subject
-- Adds an operator's action on a request to the key history of its payment or withdrawal, or of each of its items.
create or replace function tekil.record_request_event(request uuid, act text) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    perform tekil.tell_key(coalesce(i.payment_id, i.operation_id, r.operation_id, tekil.uuid_of(r.object_id)),
                jsonb_build_object('act', act, 'kind', coalesce(i.kind, k.item_kind, r.kind), 'requestId', r.request_id)
                || coalesce((select jsonb_build_object('operation', s.operation) from tekil.outcome_subject s
                              where r.kind like 'resolve%' and s.id = coalesce(i.operation_id, r.operation_id) and s.operation <> 'payment'), '{}')
                || case when act = 'request' then jsonb_build_object('amountMinor', coalesce(i.amount_minor, r.amount_minor)) else '{}' end)
       from tekil.action_request r join tekil.action_kind k on k.kind = r.kind
       left join tekil.action_item i on i.request_id = request
      where r.request_id = request;
end
$$;
revoke all on function tekil.record_request_event from public;
