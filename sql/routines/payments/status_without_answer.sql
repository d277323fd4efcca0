-- needs: evidence/provider_evidence payments/of_earlier_account
-- What a payment becomes when its provider has neither captured nor declined it; null if it stays as it is. Its attempts
-- have been ended before: what was sent at all, and until when, is read from them.
create or replace function tekil.status_without_answer(id uuid, proof text, code text, moment timestamptz) returns text
    language plpgsql stable
    set search_path = pg_catalog
as $$
#variable_conflict use_variable
begin
    return (select case
        -- The server has restarted since, perhaps from a snapshot, and the provider could not be asked.
        when proof = 'expired' and code = 'inquiry_failed' and p.created_at + v.send_deadline <= moment
             and p.created_at < pg_postmaster_start_time() then 'Unknown'
        -- No byte was ever sent, and none will be.
        when proof = 'expired' and p.created_at + v.send_deadline <= moment
             and not exists (select from tekil.provider_attempt a where a.operation_id = id and a.state <> 'not_sent') then 'Failed'
        when proof = 'not_found' and v.not_found_final and tekil.provider_evidence(id) is null
             and not exists (select from tekil.provider_attempt a where a.operation_id = id and a.state <> 'not_sent'
                                and tekil.of_earlier_account(a.provider_version, a.started_at, v.account_version, v.switched_until))
             and (select coalesce(max(a.send_before), p.created_at + v.send_deadline)
                    from tekil.provider_attempt a where a.operation_id = id)
                 + make_interval(secs => v.timeout_ms / 1000.0) + v.inquiry_grace < moment then 'Failed'
        when proof in ('unknown', 'not_found') then 'Unknown' end
      from tekil.payment p join tekil.provider v on v.provider_id = p.provider_id where p.operation_id = id);
end
$$;
revoke all on function tekil.status_without_answer(uuid, text, text, timestamptz) from public;
grant execute on function tekil.status_without_answer(uuid, text, text, timestamptz) to tekil_engine;
