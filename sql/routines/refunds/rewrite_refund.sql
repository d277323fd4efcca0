-- needs: refunds/start_merchant_refund refunds/finish_refund
-- After lost commits: writes a refund that an engine remembers again, under the same id and key, as possibly sent, and books
-- its outcome if the engine saw one. A refund that cannot be written again becomes a case.
create or replace function tekil.rewrite_refund(snapshot jsonb, proof text, reference text, code text, instance uuid) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    lost constant tekil.refund := jsonb_populate_record(null::tekil.refund, snapshot -> 'refund');
    moment constant timestamptz := clock_timestamp();
    outcome text;
    epoch bigint;
begin
    if not exists (select from tekil.refund r where r.refund_id = lost.refund_id) then
        outcome := case when lost.charge_reference is not null then 'request_lost' -- its posting needs the approval
            when lost.merchant_key is null
            then tekil.start_refund(lost.refund_id, lost.operation_id, lost.amount_minor, lost.reason, lost.requested_by, null)
            else tekil.start_merchant_refund(lost.merchant_id, lost.merchant_key, lost.refund_id, lost.operation_id,
                     lost.amount_minor, lost.reason, (snapshot ->> 'hashVersion')::smallint, decode(snapshot ->> 'hash', 'hex'), instance) end;
        if outcome not in ('started', 'repeated')
           and not exists (select from tekil.refund r where r.refund_id = lost.refund_id and r.status <> 'Failed') then
            perform tekil.open_cases('{commits_lost}', array[lost.operation_id], array['refund ' || lost.refund_id],
                array[jsonb_build_object('refundId', lost.refund_id, 'proof', proof, 'code', outcome,
                    'atRiskMinor', lost.amount_minor, 'currency', lost.currency)], instance);
            return;
        end if;
    end if;
    update tekil.refund r set lease_epoch = r.lease_epoch + 1000000, lease_holder = null, locked_until = moment
     where r.refund_id = lost.refund_id and r.completed_at is null
    returning r.lease_epoch into epoch;
    if not found then
        return;
    end if;
    insert into tekil.refund_attempt (refund_id, attempt, lease_epoch, instance_id, request_body, send_before, state, why,
        started_at, ended_at)
    select lost.refund_id, coalesce(max(a.attempt), 0) + 1, epoch, instance, '', moment, 'no_answer', 'commits_lost',
           lost.created_at, moment
      from tekil.refund_attempt a where a.refund_id = lost.refund_id
    having count(*) filter (where a.state <> 'not_sent') = 0;
    if proof <> 'unknown' then
        perform tekil.finish_refund(lost.refund_id, epoch, null, proof, reference, code, null, null, instance, false);
    end if;
end
$$;
revoke all on function tekil.rewrite_refund(jsonb, text, text, text, uuid) from public;
grant execute on function tekil.rewrite_refund(jsonb, text, text, text, uuid) to tekil_engine;
