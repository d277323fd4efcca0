-- needs: actions/action_run recovery/end_unknown_payment settlement/matching/charge_lines settlement/matching/match_lines
-- Ends the Unknown payment as people have proved it, and with it the cases that waited for that.
create or replace function tekil.run_resolution(held tekil.action_request, posted_by text) returns tekil.action_run
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    charged boolean := held.kind = 'resolve_charged';
    outcome text := tekil.end_unknown_payment(held.operation_id, substr(held.kind, length('resolve_') + 1),
        case when charged then held.amount_minor end, 'request ' || held.request_id, posted_by, clock_timestamp());
begin
    if outcome = 'done' then
        -- What a file told of it may fit now.
        perform tekil.match_lines(array(select tekil.charge_lines(held.operation_id)), true);
        update tekil.reconciliation_case c set state = 'resolved', resolved_at = clock_timestamp()
         where c.operation_id = held.operation_id and c.kind in ('amount_mismatch', 'capture_mismatch', 'cancellation_mismatch', 'cannot_post')
           and c.state = 'open';
    end if;
    return case outcome when 'done' then row ('executed', null, '{}')::tekil.action_run
                        when 'send_under_way' then row (null, 'send_under_way', '{}')::tekil.action_run
                        when 'amount' then row ('failed', 'amount_invalid', '{}')::tekil.action_run
                        else row ('stale', 'object_state', jsonb_build_object('resolution', outcome))::tekil.action_run end;
end
$$;
revoke all on function tekil.run_resolution(tekil.action_request, text) from public;
