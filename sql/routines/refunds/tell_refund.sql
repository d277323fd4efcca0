-- needs: refunds/refund_json
-- Tells a refund's new state: the next message of its payment, whose row the caller holds, and a line in the history of
-- the payment's key and of the refund's own. The refund of an extra charge has no message: the merchant never had that money.
create or replace function tekil.tell_refund(told tekil.refund, instance uuid, facts jsonb, moment timestamptz) returns void
    language sql
    set search_path = pg_catalog
as $$
    with numbered as (
        update tekil.payment p set message_sequence = p.message_sequence + 1
         where p.operation_id = told.operation_id and told.charge_reference is null
        returning p.operation_id, p.message_sequence),
    messages as (
        insert into tekil.outbox_message (operation_id, sequence, kind, body, next_at, created_at)
        select n.operation_id, n.message_sequence,
               'Refund' || case when told.reversed_at is not null then 'Failed' when told.status = 'Processing' then 'Requested'
                                else told.status end, tekil.refund_json(told),
               moment, moment
          from numbered n)
    insert into tekil.key_event (merchant_id, idempotency_key, operation_id, kind, instance_id, facts, at)
    select p.merchant_id, k.idempotency_key, k.operation_id, 'refund', instance,
           jsonb_build_object('refundId', told.refund_id, 'status', told.status, 'amountMinor', told.amount_minor) || facts
               || jsonb_strip_nulls(jsonb_build_object('chargeReference', told.charge_reference)),
           moment
      from tekil.payment p
      cross join lateral (values (p.idempotency_key, p.operation_id), (told.merchant_key, told.refund_id))
           as k (idempotency_key, operation_id)
     where p.operation_id = told.operation_id and k.idempotency_key is not null
$$;
revoke all on function tekil.tell_refund(tekil.refund, uuid, jsonb, timestamptz) from public;
grant execute on function tekil.tell_refund(tekil.refund, uuid, jsonb, timestamptz) to tekil_engine;
