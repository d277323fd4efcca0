-- needs: setup/apply_setup setup/setup_audit setup/setup_secret_problem audit/write_audit
-- Executes an approved setup request, and audits it with its requester and approvers.
create or replace function tekil.run_setup(held tekil.action_request, posted_by text) returns tekil.action_run
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    secret bytea := (select s.secret from tekil.request_secret s where s.request_id = held.request_id);
    problem jsonb := tekil.setup_secret_problem(held.kind, held.evidence, secret);
    look tekil.action_look := row (null, null, held.object_id, null, held.object_version, held.amount_minor, held.currency,
        held.effect, held.effect_hash, null);
    run tekil.action_run;
begin
    if problem is not null then
        return row ('failed', 'change_invalid', problem)::tekil.action_run;
    end if;
    run := tekil.apply_setup(held.kind, look, held.evidence, secret, held.request_id, posted_by);
    perform tekil.write_audit('engine', null, 'engine', a.act, a.subject, null, a.facts || jsonb_build_object(
                'requestId', held.request_id,
                'requestedBy', (select o.login from tekil.operator o where o.operator_id = held.requested_by),
                'approvedBy', array(select o.login from tekil.action_decision d join tekil.operator o on o.operator_id = d.decided_by
                                     where d.request_id = held.request_id order by d.at)))
       from tekil.setup_audit(held.kind, look, held.evidence, run.facts) a where run.state = 'executed';
    return run;
end
$$;
revoke all on function tekil.run_setup(tekil.action_request, text) from public;
