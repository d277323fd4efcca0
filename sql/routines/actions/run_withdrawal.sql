-- needs: actions/action_run withdrawals/end_approval operations/end_unknown
-- Hands an approved withdrawal to the engines, and the request follows it to its end; or resolves an Unknown one, once no
-- request can still reach the provider.
create or replace function tekil.run_withdrawal(held tekil.action_request, posted_by text) returns tekil.action_run
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    outcome text;
begin
    if held.kind = 'send_withdrawal' then
        perform tekil.end_approval(held.request_id, 'approved', false);
        return row ('executing', null, '{}')::tekil.action_run;
    end if;
    outcome := tekil.end_unknown('withdrawal', held.object_id::uuid, case held.kind when 'resolve_paid' then 'paid' else 'not_paid' end,
                                 'request ' || held.request_id, posted_by, clock_timestamp());
    return row (case outcome when 'done' then 'executed' when 'not_unknown' then 'stale' end,
                case outcome when 'not_unknown' then 'object_state' when 'send_under_way' then outcome end, '{}')::tekil.action_run;
end
$$;
revoke all on function tekil.run_withdrawal from public;
