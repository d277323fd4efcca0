-- needs: operations/accept_claims
-- tekil.accept_claims for queue dispatch. The leases of `queued` are released in the same transaction, so a worker never
-- sees the message first. Their epoch stays 1, which marks them as waiting; recovery takes them once the grace has passed.
-- Only charges have a request message, so recovery takes any other kind at once.
create or replace function tekil.accept_and_queue(operation_ids uuid[], lease_epochs bigint[], instance uuid, queued uuid[],
    grace interval, of_kind text)
    returns table (operation_id uuid, outcome text, first_operation_id uuid, response_status smallint, response_body text,
                   send_before text, remaining_us bigint, payment_reference text)
    language plpgsql
    set search_path = pg_catalog
as $$
#variable_conflict use_column
begin
    return query select * from tekil.accept_claims(of_kind = 'payment', operation_ids, lease_epochs, instance);
    with released as (
        update tekil.idempotency_record r set lease_holder = null,
               locked_until = clock_timestamp() + case r.kind when 'payment' then grace else '0' end
          from unnest(queued) as q (operation_id)
         where r.operation_id = q.operation_id and r.lease_holder = instance and r.lease_epoch = 1
           and exists (select from tekil.operation o where o.operation_id = q.operation_id offset 0)
        returning r.merchant_id, r.idempotency_key, r.operation_id)
    insert into tekil.key_event (merchant_id, idempotency_key, operation_id, kind, instance_id)
    select d.merchant_id, d.idempotency_key, d.operation_id, 'queued', instance from released d;
end
$$;
revoke all on function tekil.accept_and_queue from public;
grant execute on function tekil.accept_and_queue to tekil_engine;
