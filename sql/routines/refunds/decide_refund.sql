-- needs: evidence/provider_evidence payments/of_earlier_account
-- What a proof makes of a refund that has not ended: Completed, Failed or Unknown; null: it stays as it is. Its attempt has
-- been ended before: what was sent at all, and until when, is read from the rows.
create or replace function tekil.decide_refund(held tekil.refund, proof text, code text, moment timestamptz) returns text
    language sql stable
    set search_path = pg_catalog
as $$
    select case
        when proof = 'refunded' then 'Completed'
        when proof in ('declined', 'refused', 'not_refunded') then 'Failed'
        -- The server has restarted since, perhaps from a snapshot, and the provider could not be asked.
        when proof = 'expired' and code = 'inquiry_failed' and held.created_at + v.send_deadline <= moment
             and least(held.created_at, (select q.created_at from tekil.action_request q where q.refund_id = held.refund_id))
                 < pg_postmaster_start_time() then 'Unknown'
        -- No byte was ever sent, and none will be.
        when proof = 'expired' and held.created_at + v.send_deadline <= moment
             and not exists (select from tekil.refund_attempt a where a.refund_id = held.refund_id and a.state <> 'not_sent')
            then 'Failed'
        when proof = 'not_found' and v.not_found_final and tekil.provider_evidence(held.refund_id) is null
             and not exists (select from tekil.refund_attempt a where a.refund_id = held.refund_id
                                and a.state <> 'not_sent' and tekil.of_earlier_account(a.provider_version, a.started_at, v.account_version, v.switched_until))
             and (select coalesce(max(a.send_before), held.created_at + v.send_deadline)
                    from tekil.refund_attempt a where a.refund_id = held.refund_id)
                 + make_interval(secs => v.timeout_ms / 1000.0) + v.inquiry_grace < moment then 'Failed'
        when proof in ('unknown', 'not_found') then 'Unknown' end
      from tekil.provider v where v.provider_id = held.provider_id
$$;
revoke all on function tekil.decide_refund(tekil.refund, text, text, timestamptz) from public;
grant execute on function tekil.decide_refund(tekil.refund, text, text, timestamptz) to tekil_engine;
