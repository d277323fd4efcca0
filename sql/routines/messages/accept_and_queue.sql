-- needs: payments/accept
-- tekil.accept_payments for queue dispatch. The leases of `queued` are released in the same transaction, so a worker never
-- sees the message first. Their epoch stays 1, which marks them as waiting; recovery takes them once the grace has passed.
create or replace function tekil.accept_and_queue(operation_ids uuid[], lease_epochs bigint[], instance uuid, queued uuid[],
    grace interval)
    returns table (operation_id uuid, outcome text, first_operation_id uuid, response_status smallint, response_body text)
    language plpgsql
    set search_path = pg_catalog
as $$
#variable_conflict use_column
begin
    return query select a.operation_id, a.outcome, a.first_operation_id, a.response_status, a.response_body
                   from tekil.accept_payments(operation_ids, lease_epochs, instance) a;
    with released as (
        update tekil.idempotency_record r set lease_holder = null, locked_until = clock_timestamp() + grace
          from unnest(queued) as q (operation_id)
         where r.operation_id = q.operation_id and r.lease_holder = instance and r.lease_epoch = 1
           and exists (select from tekil.payment p where p.operation_id = q.operation_id)
        returning r.merchant_id, r.idempotency_key, r.operation_id)
    insert into tekil.key_event (merchant_id, idempotency_key, operation_id, kind, instance_id)
    select d.merchant_id, d.idempotency_key, d.operation_id, 'queued', instance from released d;
end
$$;
revoke all on function tekil.accept_and_queue(uuid[], bigint[], uuid, uuid[], interval) from public;
grant execute on function tekil.accept_and_queue(uuid[], bigint[], uuid, uuid[], interval) to tekil_engine;
