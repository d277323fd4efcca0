-- needs: withdrawals/end_approval
-- Moves a request, which the caller has locked, to its next state, by an allowed transition.
create or replace function tekil.move_request(request_id uuid, becomes text, cause text, code text default null,
    facts jsonb default '{}') returns void
    language plpgsql
    set search_path = pg_catalog
as $$
#variable_conflict use_column
declare
    moment timestamptz := clock_timestamp();
    was tekil.action_request;
begin
    select * into was from tekil.action_request r where r.request_id = move_request.request_id for no key update;
    update tekil.action_request r
       set state = becomes, version = was.version + 1, code = coalesce(move_request.code, r.code),
           facts = r.facts || coalesce(move_request.facts, '{}'), updated_at = moment, locked_until = null, lease_holder = null,
           ended_at = case when (select s.is_end from tekil.action_state s where s.state = becomes) then moment end
     where r.request_id = was.request_id;
    -- A request to erase a customer keeps that customer's id only while it is open.
    update tekil.action_request r set evidence = r.evidence - 'customerId', effect = r.effect || '{"details":null}'
     where r.request_id = was.request_id and r.ended_at is not null and r.evidence ? 'customerId';
    if was.kind = 'send_withdrawal' and was.state in ('pending', 'approved') and becomes not in ('approved', 'executing') then
        perform tekil.end_approval(was.request_id, case when becomes in ('rejected', 'expired') then becomes else 'stale' end, cause = 'restore');
    end if;
    delete from tekil.request_secret s where s.request_id = was.request_id and becomes <> 'approved';
    insert into tekil.action_state_change (request_id, version, from_state, to_state, cause, at)
    values (was.request_id, was.version + 1, was.state, becomes, cause, moment);
end
$$;
revoke all on function tekil.move_request(uuid, text, text, text, jsonb) from public;
