-- needs: operations/operation operations/drop_claims operations/stored_acceptance payments/accept refunds/accept_refund stages/start_stages stages/start_step withdrawals/accept_withdrawal
-- Accepts claims of one kind: checks and reserves what the kind needs. Safe to repeat.
-- New payments are accepted as a batch, which may mix charges with the named kind; see tekil.accept_payments for the further
-- parameters and outcomes. Any other kind gets one locked claim at a time and may return a refusal, which frees the key and
-- becomes the outcome. A withdrawal that awaits approval has the outcome `held`.
create or replace function tekil.accept_operations(kind text, operation_ids uuid[], lease_epochs bigint[], instance uuid,
    announce boolean default true, request_bodies text[] default null, provider_versions int[] default null,
    lease interval default null, margin interval default null)
    returns table (operation_id uuid, outcome text, first_operation_id uuid, response_status smallint, response_body text,
                   send_before text, remaining_us bigint, payment_reference text)
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    claim tekil.idempotency_record;
    refusal text;
    first_id uuid;
begin
    if kind in ('payment', 'authorization', 'checkout') then
        return query select a.*, null from tekil.accept_payments(operation_ids, lease_epochs, instance, announce, request_bodies,
                                               provider_versions, lease, margin) a;
        if kind <> 'payment' then
            perform tekil.start_stages(operation_ids);
        end if;
        return;
    end if;
    for i in 1 .. cardinality(operation_ids) loop
        refusal := null;
        first_id := null;
        select * into claim from tekil.idempotency_record r
         where r.operation_id = operation_ids[i] and r.lease_epoch = lease_epochs[i] for no key update;
        if found and not exists (select from tekil.operation o where o.operation_id = claim.operation_id) then
            case claim.kind
                when 'refund' then refusal := tekil.accept_refund(claim, instance);
                when 'withdrawal' then select * into refusal, first_id from tekil.accept_withdrawal(claim, instance);
                when 'capture', 'cancellation' then
                    refusal := tekil.start_step(claim.operation_id, claim.payment_id, claim.kind, claim.amount_minor,
                        case claim.idempotency_key when tekil.internal_key(claim.operation_id) then 'restore' else 'merchant ' || claim.merchant_id end,
                        nullif(claim.idempotency_key, tekil.internal_key(claim.operation_id)), instance);
            end case;
        end if;
        if refusal is not null then
            perform tekil.drop_claims(operation_ids[i:i], array[case refusal
                when 'duplicate' then jsonb_build_object('code', 'duplicate-operation', 'firstOperationId', first_id)
                else jsonb_build_object('code', refusal) end], instance, clock_timestamp());
        end if;
        return query
        select s.operation_id,
               coalesce(refusal, (select 'held' from tekil.withdrawal w where w.withdrawal_id = s.operation_id and w.approval = 'pending'), s.outcome),
               first_id, s.response_status, s.response_body, null, null::bigint,
               (select o.payment_reference from tekil.operation o where o.operation_id = operation_ids[i])
          from tekil.stored_acceptance(operation_ids[i:i], lease_epochs[i:i]) s;
    end loop;
end
$$;
revoke all on function tekil.accept_operations from public;
grant execute on function tekil.accept_operations to tekil_engine;
