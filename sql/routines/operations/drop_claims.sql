-- needs: operations/operation
-- Deletes claims that were not accepted, which frees their keys, and records why. The claim event was derived from the
-- record, so it is stored now.
create or replace function tekil.drop_claims(operation_ids uuid[], reasons jsonb[], instance uuid, moment timestamptz) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    with dropped as (
        delete from tekil.idempotency_record r using unnest(operation_ids, reasons) as i (operation_id, reason)
         where r.operation_id = i.operation_id and not exists (select from tekil.operation o where o.operation_id = i.operation_id)
        returning r.*, i.reason),
    claims as (
        insert into tekil.key_event (event_id, merchant_id, idempotency_key, operation_id, kind, instance_id, at)
        overriding system value
        select d.claim_event, d.merchant_id, d.idempotency_key, d.operation_id, 'claimed', d.claimed_by, d.created_at
          from dropped d where d.claim_event is not null)
    insert into tekil.key_event (merchant_id, idempotency_key, operation_id, kind, instance_id, facts, at)
    select d.merchant_id, d.idempotency_key, d.operation_id, 'refused', instance, d.reason, moment from dropped d;
end
$$;
revoke all on function tekil.drop_claims(uuid[], jsonb[], uuid, timestamptz) from public;
grant execute on function tekil.drop_claims(uuid[], jsonb[], uuid, timestamptz) to tekil_engine;
