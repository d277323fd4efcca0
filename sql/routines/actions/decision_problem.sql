-- needs: actions/kind_problem actions/exceeds_limit people/text_problem
-- Why this person may not decide this request so: a code, or null. The request is locked and not past its time.
create or replace function tekil.decision_problem(me tekil.operator, held tekil.action_request, request_version int,
    effect_hash text, decision text, reason text) returns text
    language sql stable
    set search_path = pg_catalog
as $$
    select coalesce(
        case when decision is null or decision not in ('approve', 'reject', 'send_back')
                  or decision = 'send_back' and held.requested_by is null then 'decision_invalid' end,
        tekil.text_problem(decision_problem.reason, 2000, decision <> 'approve'),
        tekil.kind_problem(held.kind, me.role, true),
        case when me.operator_id = held.requested_by or me.login_oid = held.requested_oid then 'self_approval'
             when held.kind = 'change_operator' and held.object_id = me.operator_id::text then 'concerns_you'
             when exists (select from tekil.settlement_job j join tekil.settlement_upload u on u.upload_id = j.upload_id
                           where j.file_id = case held.kind when 'apply_settlement' then held.object_id::bigint end
                             and me.operator_id in (j.requested_by, u.operator_id))
                  or exists (select from tekil.settlement_file f join tekil.settlement_profile w on (w.name, w.version) = (f.profile, f.profile_version)
                              where f.file_id = case held.kind when 'apply_settlement' then held.object_id::bigint end
                                and w.operator_id = me.operator_id) then 'brought_it' -- or wrote how it is read
             when held.state = 'expired' then 'expired'
             when held.state <> 'pending' then 'not_pending'
             when exists (select from tekil.action_decision d
                           where d.request_id = held.request_id and d.decided_by = me.operator_id) then 'decided_before'
             when held.version is distinct from request_version then 'request_changed'
             when held.effect_hash is distinct from decision_problem.effect_hash then 'effect_not_seen'
             when decision = 'approve' and tekil.exceeds_limit('may_decide_up_to', held.kind, me.role, held.amount_minor, held.currency, held.effect)
             then 'above_your_limit' end)
$$;
revoke all on function tekil.decision_problem(tekil.operator, tekil.action_request, int, text, text, text) from public;
