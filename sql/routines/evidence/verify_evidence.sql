-- needs: recovery/server_identity operations/of_earlier_account operations/operation
-- No "not found" overruled a provider's report, nothing was re-sent to a provider without idempotency, and no open operation
-- awaits the handling of a restore. A row names a problem.
create or replace function tekil.verify_evidence() returns table (subject text, problem text)
    language sql stable
    set search_path = pg_catalog
as $$
    select 'operation ' || r.operation_id, 'failed as not found, although the provider had reported it: ' || r.code
      from tekil.provider_report r
     where exists (select from tekil.payment_state_change c
                    where c.operation_id = r.operation_id and c.to_status = 'Failed' and c.cause = 'not_found' and c.at > r.at)
        or exists (select from tekil.refund_state_change c
                    where c.refund_id = r.operation_id and c.to_status = 'Failed' and c.cause = 'not_found' and c.at > r.at)
    union all
    select 'payment ' || a.operation_id, 'was sent again after a restore, to a provider without idempotency'
      from tekil.stored_attempt a
      join tekil.provider v on v.provider_id = a.provider_id and not v.can_idempotent
     where a.why = 'restored' and not tekil.of_earlier_account(a.provider_version, a.started_at, v.account_version, v.switched_until)
       and exists (select from tekil.stored_attempt n
                    where n.operation_id = a.operation_id and n.attempt > a.attempt and n.started_at > a.send_before)
    union all
    select 'operation ' || a.operation_id, 'has attempt ' || a.attempt || ', but was never accepted'
      from tekil.stored_attempt a where not exists (select from tekil.operation o where o.operation_id = a.operation_id)
    union all
    select 'server', 'was restored or promoted with open operations; run tekild server restored'
      from tekil.server_state s
     where not pg_is_in_recovery() and s.identity <> tekil.server_identity()
       and (exists (select from tekil.idempotency_record r where r.status in ('Processing', 'Unknown'))
            or exists (select from tekil.action_request r where r.state = 'approved'))
$$;
revoke all on function tekil.verify_evidence() from public;
grant execute on function tekil.verify_evidence() to tekil_engine;
