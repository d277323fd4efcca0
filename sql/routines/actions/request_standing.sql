-- Why a request may not be executed for the people behind it: who asked must still be one who may ask, and as many as are
-- needed of those who approved must still be such as may decide. Null where it may.
create or replace function tekil.request_standing(held tekil.action_request, needed int) returns text
    language sql stable
    set search_path = pg_catalog
as $$
    select case
        when held.requested_by is not null
         and not exists (select from tekil.operator o join tekil.action_right t on t.kind = held.kind and t.role = o.role
                          where o.operator_id = held.requested_by and not o.disabled and t.may_request)
        then 'requester_disabled'
        when needed > (select count(*) from tekil.action_decision d
                         join tekil.operator o on o.operator_id = d.decided_by
                         join tekil.action_right t on t.kind = held.kind and t.role = o.role
                        where d.request_id = held.request_id and d.decision = 'approve' and not o.disabled and t.may_decide)
        then 'decider_disabled' end
$$;
revoke all on function tekil.request_standing(tekil.action_request, int) from public;
