-- needs: operations/change_row
-- Writes the state history, the outbox messages and the key events of every kind of operation.
create or replace function tekil.record_changes(changes tekil.change_row[], instance uuid, moment timestamptz) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    with payments as (
        insert into tekil.payment_state_change (operation_id, version, from_status, to_status, cause, instance_id, at, provider_reference)
        select c.id, c.version, c.was, c.becomes, c.cause, instance, moment, c.reference
          from unnest(changes) c where c.subject = 'Payment' and c.was <> c.becomes),
    refunds as (
        insert into tekil.refund_state_change (refund_id, version, from_status, to_status, cause, instance_id, at)
        select c.id, c.version, c.was, c.becomes, c.cause, instance, moment
          from unnest(changes) c where c.subject = 'Refund' and c.was <> c.becomes),
    messages as (
        insert into tekil.outbox_message (operation_id, sequence, kind, body, next_at, created_at)
        select c.owner_id, c.sequence, c.subject || c.message, c.body, moment, moment from unnest(changes) c where c.sequence is not null)
    insert into tekil.key_event (merchant_id, idempotency_key, operation_id, kind, instance_id, facts, at)
    select c.merchant_id, k.key, k.id, case c.subject when 'Payment' then 'step' else lower(c.subject) end, instance, c.facts, moment
      from unnest(changes) c cross join lateral (values (c.owner_key, c.owner_id), (c.own_key, c.id)) k (key, id)
     where c.facts is not null and k.key is not null;
end
$$;
revoke all on function tekil.record_changes from public;
grant execute on function tekil.record_changes to tekil_engine;
