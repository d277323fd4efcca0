-- needs: actions/action_run actions/arrival_wanted settlement/payouts/book_arrivals
-- Matches payouts to the deposit that two people say they are.
create or replace function tekil.run_arrival(held tekil.action_request) returns tekil.action_run
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    made_by constant text := 'request ' || held.request_id;
    nobody constant uuid := '00000000-0000-0000-0000-000000000000';
    outcomes text[];
begin
    outcomes := tekil.book_arrivals(array[tekil.arrival_wanted(held.object_id, held.evidence)], made_by, nobody);
    update tekil.settlement_proposal p set outcome = 'accepted', ended_by = made_by, ended_at = clock_timestamp()
     where held.object_id = 'proposal-' || p.proposal_id and p.outcome is null;
    return row ('executed', null, jsonb_build_object('payouts', outcomes))::tekil.action_run;
end
$$;
revoke all on function tekil.run_arrival(tekil.action_request) from public;
