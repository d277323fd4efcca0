-- Erases the provider events about a customer's operations, whichever id or reference they name them by.

-- An event keeps its hash until retention purges it, so that a redelivery is still a repeat. One that may yet be
-- applied keeps the members of the provider protocol, because it is evidence about money.
create or replace function tekil.erase_events(operations uuid[]) returns void
    language plpgsql
    set search_path = pg_catalog
    set jit = off
as $$
declare
    evidence constant text[] := '{
        operationId, originalOperationId, providerReference, originalReference, otherReferences, merchantReference,
        status, amount, currency, instalments, surcharge, declineCode, returnCode, pendingReason, authorizedUntil,
        expiresAt, disputeReference, fee, evidenceDueAt, isAnswered}';
    names constant text[] := tekil.names_at_provider(operations);
    providers bigint[];
    since timestamptz;
begin
    select array_agg(distinct o.provider_id), min(o.id_made_at) into providers, since
      from tekil.operation o where o.operation_id = any (operations);
    update tekil.provider_event e
       set body = case when e.ended_at is null or e.outcome = 'unexpected_dispute'
                       then tekil.only_members(e.body, evidence) else '{}' end,
           payment_method = null
     where e.provider_id = any (providers) and e.received_at >= since
       and case when e.subject_id = any (operations) then true
                when (select true from tekil.operation o where o.operation_id = e.subject_id limit 1) then false
                else tekil.names_in_event(e.body) && names end;
end
$$;

-- Everything that a provider may call these operations.
create or replace function tekil.names_at_provider(operations uuid[]) returns text[]
    language sql stable
    set search_path = pg_catalog
as $$
    select array_remove(array(
        select unnest(array[o.operation_id::text, o.provider_reference, o.payment_reference,
                            tekil.sent_order_number(o.operation_id)])
          from tekil.operation o where o.operation_id = any (operations)
        union
        select unnest(array[p.invoice_id, p.provider_reference]) from tekil.payment p
         where p.operation_id = any (operations)
        union
        select a.alias from tekil.charge_alias a where a.operation_id = any (operations)
        union
        select b.reference collate "default" from tekil.bank_reference b
         where b.object_id = any (operations) and not b.is_authorization_code
        union
        select d.reference from tekil.dispute d where d.operation_id = any (operations)), null)
$$;

-- The ids and references by which an event names its operation.
create or replace function tekil.names_in_event(body text) returns text[]
    language plpgsql immutable
    set search_path = pg_catalog
as $$
declare
    event jsonb;
begin
    event := replace(body, '\u0000', '')::jsonb;
    return array[lower(event ->> 'operationId'), lower(event ->> 'originalOperationId'), event ->> 'providerReference',
                 event ->> 'originalReference', event ->> 'disputeReference', event ->> 'merchantReference',
                 event ->> 'orderNumber', event ->> 'originalOrderNumber']
           || array(select r #>> '{}' from jsonb_path_query(event, 'lax $.otherReferences[*]') r);
exception when data_exception then
    return '{}';
end
$$;
