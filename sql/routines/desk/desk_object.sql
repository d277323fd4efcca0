-- needs: people/uuid_of desk/undelivered_message
-- The id of an inbox item of this kind in its canonical form, or null if there is none.
-- Handover notes all belong to one object.
create or replace function tekil.desk_object(kind text, object_id text) returns text
    language plpgsql stable -- keeps its plan between calls, which bulk actions make by the thousand
    set search_path = pg_catalog
as $$
declare
    number constant bigint := substring(desk_object.object_id from '^[0-9]{1,18}$')::bigint;
begin
    return case kind
        when 'payment' then (select p.operation_id::text from tekil.payment p where p.operation_id = tekil.uuid_of(desk_object.object_id))
        when 'withdrawal' then (select w.withdrawal_id::text from tekil.withdrawal w where w.withdrawal_id = tekil.uuid_of(desk_object.object_id))
        when 'case' then (select c.case_id::text from tekil.reconciliation_case c where c.case_id = number)
        when 'request' then (select r.request_id::text from tekil.action_request r where r.request_id = tekil.uuid_of(desk_object.object_id))
        when 'refund' then (select f.refund_id::text from tekil.refund f where f.refund_id = tekil.uuid_of(desk_object.object_id))
        when 'dispute' then (select d.dispute_id::text from tekil.dispute d where d.dispute_id = tekil.uuid_of(desk_object.object_id))
        when 'payout' then (select p.payout_id::text from tekil.payout p where p.payout_id = tekil.uuid_of(desk_object.object_id))
        when 'file' then (select f.file_id::text from tekil.settlement_file f where f.file_id = number)
        when 'suggestion' then (select s.proposal_id::text from tekil.settlement_proposal s where s.proposal_id = number)
        when 'message' then (select desk_object.object_id from tekil.undelivered_message u
                              where u.state = 'parked' and u.operation_id = tekil.uuid_of(substring(desk_object.object_id from ':(.{36})'))
                                and u.stage || ':' || u.message_id = desk_object.object_id limit 1)
        when 'handover' then 'shift'
        end;
end
$$;
revoke all on function tekil.desk_object(text, text) from public;
