-- needs: people/uuid_of
-- What work on the desk may be about: a payment, a withdrawal, a case or a request, by its id; its id in one form, or null.
-- Handover notes all belong to one object.
create or replace function tekil.desk_object(kind text, object_id text) returns text
    language plpgsql stable -- keeps its plan between calls, which bulk actions make by the thousand
    set search_path = pg_catalog
as $$
begin
    return case kind
        when 'payment' then (select p.operation_id::text from tekil.payment p where p.operation_id = tekil.uuid_of(desk_object.object_id))
        when 'withdrawal' then (select w.withdrawal_id::text from tekil.withdrawal w where w.withdrawal_id = tekil.uuid_of(desk_object.object_id))
        when 'case' then (select c.case_id::text from tekil.reconciliation_case c
                           where c.case_id = case when desk_object.object_id ~ '^[0-9]{1,18}$' then desk_object.object_id::bigint end)
        when 'request' then (select r.request_id::text from tekil.action_request r where r.request_id = tekil.uuid_of(desk_object.object_id))
        when 'handover' then 'shift'
        end;
end
$$;
revoke all on function tekil.desk_object(text, text) from public;
