-- Stores the items of a new bulk request, from the facts of its preview.
create or replace function tekil.store_items(request uuid, items jsonb) returns void
    language sql
    set search_path = pg_catalog
as $$
    insert into tekil.action_item (request_id, operation_id, payment_id, kind, item_hash, amount_minor, conflict, provider_evidence)
    select request, i."paymentId", i."ownerId", i.kind, i."itemHash", i."amountMinor", i.conflict, i."providerEvidence"
      from jsonb_to_recordset(items)
           i ("paymentId" uuid, "ownerId" uuid, kind text, "itemHash" text, "amountMinor" bigint, conflict text, "providerEvidence" jsonb, state text)
     where i.state = 'waiting'
$$;
revoke all on function tekil.store_items from public;
