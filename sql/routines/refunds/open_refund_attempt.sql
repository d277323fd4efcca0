-- needs: payments/utc_text payments/of_earlier_account
-- Commits, before its first byte, the request for a refund that is about to be sent, under its lease. remaining_us counts
-- from now to send_before: the earliest of the lease's end, the key window's and the send deadline's, less a margin.
-- No row: the lease is lost, or the refund has ended. refusal says why it may not be sent any more.
-- Asked again after a lost answer, it tells the attempt that is already open under the same lease.
create or replace function tekil.open_refund_attempt(refund_id uuid, lease_epoch bigint, request_body text, instance uuid,
    lease interval, margin interval, provider_version int default null)
    returns table (attempt int, send_before text, remaining_us bigint, refusal text)
    language plpgsql
    set search_path = pg_catalog
as $$
#variable_conflict use_column
declare
    held tekil.refund;
    known tekil.refund_attempt;
    moment timestamptz;
    until timestamptz;
    current_version int;
begin
    select * into held from tekil.refund r
     where r.refund_id = open_refund_attempt.refund_id and r.lease_epoch = open_refund_attempt.lease_epoch
       and r.completed_at is null for no key update;
    if not found then
        return;
    end if;
    moment := clock_timestamp();
    -- What is told again was perhaps not yet on a synchronous standby: this write's own commit waits for it.
    update tekil.refund_attempt a set why = null
     where a.refund_id = held.refund_id and a.state = 'open' and a.lease_epoch = held.lease_epoch
    returning * into known;
    if not found then
        update tekil.refund r set locked_until = moment + lease where r.refund_id = held.refund_id;
        select least(moment + lease,
                     case when v.can_idempotent then min(x.started_at) filter (where x.state <> 'not_sent') + v.key_window end,
                     case when bool_or(x.state <> 'not_sent' and tekil.of_earlier_account(x.provider_version, x.started_at, v.account_version, v.switched_until))
                          then moment end,
                     held.created_at + v.send_deadline) - margin, v.version
          into until, current_version
          from tekil.provider v left join tekil.refund_attempt x on x.refund_id = held.refund_id
         where v.provider_id = held.provider_id group by v.provider_id;
        if open_refund_attempt.provider_version <> current_version then
            return query select null::int, null::text, null::bigint, 'provider_changed';
            return;
        elsif until <= moment then
            return query select null::int, null::text, null::bigint, 'send_deadline';
            return;
        end if;
        insert into tekil.refund_attempt (refund_id, attempt, lease_epoch, instance_id, request_body, send_before, state,
            started_at, provider_version)
        select held.refund_id, coalesce(max(x.attempt), 0) + 1, held.lease_epoch, instance,
               open_refund_attempt.request_body, until, 'open', moment, current_version
          from tekil.refund_attempt x where x.refund_id = held.refund_id
        returning * into known;
        insert into tekil.key_event (merchant_id, idempotency_key, operation_id, kind, instance_id, facts, at)
        select p.merchant_id, p.idempotency_key, p.operation_id, 'refund', instance,
               jsonb_build_object('refundId', held.refund_id, 'step', 'attempt', 'attempt', known.attempt), moment
          from tekil.payment p where p.operation_id = held.operation_id;
    end if;
    return query select known.attempt, tekil.utc_text(known.send_before),
                        (extract(epoch from known.send_before - clock_timestamp()) * 1000000)::bigint, null::text;
end
$$;
revoke all on function tekil.open_refund_attempt(uuid, bigint, text, uuid, interval, interval, int) from public;
grant execute on function tekil.open_refund_attempt(uuid, bigint, text, uuid, interval, interval, int) to tekil_engine;
