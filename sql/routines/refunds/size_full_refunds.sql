-- needs: refunds/refundable operations/lock_payments
-- A refund without an amount takes what is left of its payment at its accept, because another refund may have been
-- accepted since its claim. This writes that amount to each such claim, and returns the amounts by operation id.
-- If nothing is left, the claim keeps its amount and the accept refuses it.
-- The accept follows in the same transaction. So this locks the whole batch, in the accept's order: records, payments.
create or replace function tekil.size_full_refunds(operation_ids uuid[], lease_epochs bigint[], full_refunds uuid[])
    returns jsonb
    language plpgsql strict
    set search_path = pg_catalog
as $$
begin
    perform from tekil.idempotency_record r where r.operation_id = any (operation_ids)
      order by r.merchant_id, r.idempotency_key for no key update;
    perform tekil.lock_payments(operation_ids);

    update tekil.idempotency_record r set amount_minor = rest.amount_minor
      from (select c.operation_id, tekil.refundable(c.payment_id) as amount_minor
              from unnest(operation_ids, lease_epochs) i (id, epoch)
              join tekil.idempotency_record c on c.operation_id = i.id and c.lease_epoch = i.epoch
             where i.id = any (full_refunds) and c.kind = 'refund'
               and not exists (select from tekil.refund f where f.refund_id = i.id) -- a repeated accept keeps its amount
            offset 0) rest
     where r.operation_id = rest.operation_id and rest.amount_minor > 0 and rest.amount_minor <> r.amount_minor;

    return (select jsonb_object_agg(r.operation_id, r.amount_minor)
              from tekil.idempotency_record r where r.operation_id = any (full_refunds));
end
$$;
revoke all on function tekil.size_full_refunds from public;
grant execute on function tekil.size_full_refunds to tekil_engine;
