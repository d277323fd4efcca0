-- needs: operations/record_changes operations/close_operations operations/decided_row operations/drop_claims refunds/write_refunds stages/write_steps withdrawals/write_withdrawals overview/count_transitions
-- Has each kind write its checked requests, given the verdicts of their reservations. Too little money declines a merchant's request
-- under its key. Returns the refused ones, whose keys are free again.
create or replace function tekil.start_requests(requests tekil.request_row[], verdicts jsonb, instance uuid)
    returns table (operation_id uuid, refusal text, first_id uuid)
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    moment constant timestamptz := clock_timestamp(); -- after the wait for locks, so that no row commits behind a list's cursor
    refused tekil.request_row[];
    kinds text[];
begin
    select array_agg(q) filter (where k.is_refused), array_agg(q) filter (where not k.is_refused), array_agg(q.kind)
      into refused, requests, kinds
      from unnest(requests) q,
           lateral (select q.refusal is not null or q.merchant_key is null and verdicts ? q.operation_id::text as is_refused) k;
    perform tekil.record_changes(array(
        select tekil.write_refunds(requests, verdicts, moment) where 'refund' = any (kinds)
        union all select tekil.write_withdrawals(requests, verdicts, moment) where 'withdrawal' = any (kinds)
        union all select tekil.write_steps(requests, moment) where kinds && '{capture,cancellation}'), instance, moment);
    if verdicts <> '{}' then
        perform tekil.close_operations(array(select tekil.decided_row(q.operation_id, 'Failed') from unnest(requests) q
                                              where verdicts ? q.operation_id::text), moment);
    end if;
    if refused is not null then
        perform tekil.drop_claims(array_agg(q.operation_id), array_agg(case q.refusal
            when 'duplicate' then jsonb_build_object('code', 'duplicate-operation', 'firstOperationId', q.first_id)
            else jsonb_build_object('code', coalesce(q.refusal, 'insufficient')) end), instance, moment) from unnest(refused) q;
        return query select q.operation_id, coalesce(q.refusal, 'insufficient'), q.first_id from unnest(refused) q;
    end if;
    perform tekil.count_transitions('accept', '{}', array(select q.payment_id from unnest(requests) q where q.kind in ('capture', 'cancellation')),
                                    coalesce(instance, '00000000-0000-0000-0000-000000000000'), moment);
end
$$;
revoke all on function tekil.start_requests from public;
grant execute on function tekil.start_requests to tekil_engine;
