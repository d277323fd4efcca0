-- needs: actions/move_request actions/request_operation
-- Brings a request, which the caller has locked, to where it is: past its time and undecided it has expired; one that is
-- under way has the end of its operation. Returns its state.
create or replace function tekil.follow_request(held tekil.action_request) returns text
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    sent record;
    becomes text;
    tally jsonb;
begin
    if held.state = 'pending' and held.expires_at <= clock_timestamp() then
        perform tekil.move_request(held.request_id, 'expired', 'time');
        return 'expired';
    end if;
    if held.state not in ('executing', 'unknown') then
        return held.state;
    end if;
    select * into sent from tekil.request_operation(held);
    becomes := case sent.status when 'Completed' then 'executed' when 'Failed' then 'failed' when 'Unknown' then 'unknown' end;
    if becomes is null or becomes = held.state then
        return held.state;
    end if;
    select coalesce(jsonb_object_agg(t.state, t.items), '{}') into tally
      from (select i.state, count(*) as items from tekil.action_item i where i.request_id = held.request_id group by i.state) t;
    perform tekil.move_request(held.request_id, becomes, sent.kind,
        case when becomes = 'failed' then case sent.kind when 'items' then 'stale' else 'declined' end end,
        jsonb_strip_nulls(jsonb_build_object('declineCode', sent.decline_code, 'failureCode', sent.failure_code,
            'unknownReason', case becomes when 'unknown' then sent.unknown_reason end,
            'providerReference', sent.provider_reference)) || tally);
    perform tekil.write_audit('engine', null, 'engine', 'action.' || becomes, 'request ' || held.request_id, null,
        jsonb_strip_nulls(jsonb_build_object('kind', held.kind, 'object', held.object_id, 'refundId', held.refund_id)) || tally);
    return becomes;
end
$$;
revoke all on function tekil.follow_request(tekil.action_request) from public;
