-- needs: people/answer actions/record_request_event actions/follow_request
-- Takes one's own request back, undecided or sent back: what console.withdraw_action does, for the person who calls.
create or replace function tekil.withdraw_action(me tekil.operator, request_id uuid) returns jsonb
    language plpgsql
    set search_path = pg_catalog
as $$
#variable_conflict use_column
declare
    held tekil.action_request;
begin
    select * into held from tekil.action_request r where r.request_id = withdraw_action.request_id for no key update;
    if not found then
        return tekil.answer('no_such_request');
    end if;
    if held.requested_by is distinct from me.operator_id then
        return tekil.answer('not_yours', '{}', held.request_id);
    end if;
    held.state := tekil.follow_request(held);
    if held.state not in ('pending', 'sent_back') then
        return tekil.answer(case held.state when 'expired' then 'expired' else 'not_pending' end,
            jsonb_build_object('state', held.state), held.request_id);
    end if;
    perform tekil.move_request(held.request_id, 'withdrawn', 'withdraw');
    perform tekil.record_request_event(held.request_id, 'withdraw');
    return tekil.answer('done', '{}', held.request_id);
end
$$;
revoke all on function tekil.withdraw_action(tekil.operator, uuid) from public;
