-- needs: stages/lacks_page holds/send_obstacle evidence/provider_evidence operations/finish_row operations/of_earlier_account operations/operation
-- Decides the states that a capture or a decline has not decided, from the attempts, which are closed by now.
-- An operation whose accept was lost in a failover is left out.
create or replace function tekil.decide_states(held tekil.finish_row[], moment timestamptz) returns tekil.finish_row[]
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    -- Refunds and withdrawals that the engine has given up, and of which nothing was ever sent.
    unsent constant uuid[] := (
        select array_agg(h.operation_id) from unnest(held) h
         where h.outcome = 'expired' and h.kind in ('refund', 'withdrawal') and h.was = 'Processing'
           and h.code is distinct from 'inquiry_failed'
           and not exists (select from tekil.provider_attempt a where a.operation_id = h.operation_id and a.state <> 'not_sent'));
    obstacles constant jsonb := (select jsonb_object_agg(o.operation_id, o.obstacle) from tekil.send_obstacles(unsent) o);
begin
    return array(
        select row (h.arrival, h.operation_id, h.kind, h.merchant_id, h.idempotency_key, h.amount_minor, h.currency, h.attempt,
                    h.outcome, h.reference, coalesce(s.obstacle, h.code), h.http_status, h.asked, h.is_overtaken, h.was, coalesce(h.becomes, (select case
            -- The server has restarted since, perhaps from a snapshot, and the provider could not be asked.
            when h.outcome = 'expired' and h.code = 'inquiry_failed' and o.created_at + v.send_deadline <= moment
                 and (select x.id_made_at from tekil.operation x where x.operation_id = h.operation_id limit 1)
                     < pg_postmaster_start_time() then 'Unknown'
            -- No byte was ever sent, and none will be.
            when s.obstacle is not null then 'Failed'
            when h.outcome = 'expired' and o.created_at + v.send_deadline <= moment
                 and not exists (select from tekil.provider_attempt a where a.operation_id = h.operation_id and a.state <> 'not_sent')
                then 'Failed'
            -- A page whose address nobody has received cannot be paid, so it fails once Tekil has no way or no time left to get it.
            when h.kind = 'checkout' and (h.outcome in ('not_found', 'left') or h.outcome = 'unknown' and h.reference is null
                     and not (v.can_idempotent or (select k.repeats_pages from tekil.provider_kind k where k.kind = v.kind))
                     and (h.code = 'not_found' or not v.can_inquiry))
                 and (h.code in ('pending', 'amount_mismatch', 'posting_failed')) is not true
                 and tekil.lacks_page(h.operation_id) then 'Failed'
            when h.outcome = 'not_found' and tekil.provider_evidence(h.operation_id) is null
                 and (v.not_found_final
                      -- A withdrawal without approval, which no known restore can have sent.
                      or h.kind = 'withdrawal' and not isfinite(o.created_at)
                         and not exists (select from tekil.provider_attempt a where a.operation_id = h.operation_id))
                 and not exists (select from tekil.provider_attempt a where a.operation_id = h.operation_id and a.state <> 'not_sent'
                                    and tekil.of_earlier_account(a.provider_version, a.started_at, v.account_version, v.switched_until))
                 and (select coalesce(max(a.send_before), o.created_at + v.send_deadline)
                        from tekil.provider_attempt a where a.operation_id = h.operation_id)
                     + make_interval(secs => v.timeout_ms / 1000.0) + v.inquiry_grace < moment then 'Failed'
            -- Its payment has ended otherwise, so there is nothing left to cancel, and no operator could resolve it.
            when h.kind = 'cancellation' and h.outcome in ('not_found', 'left')
                 and (select p.completed_at from tekil.payment p where p.operation_id = o.payment_id) is not null then 'Failed'
            when h.outcome in ('unknown', 'not_found') then 'Unknown' else h.was end
              from tekil.provider v where v.provider_id = o.provider_id)), null)::tekil.finish_row
          from unnest(held) h
         cross join lateral (select x.provider_id, x.payment_id, x.created_at from tekil.operation x where x.operation_id = h.operation_id limit 1) o
         cross join lateral (select obstacles ->> h.operation_id::text as obstacle) s);
end
$$;
revoke all on function tekil.decide_states from public;
grant execute on function tekil.decide_states to tekil_engine;
