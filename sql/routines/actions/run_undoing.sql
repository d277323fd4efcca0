-- needs: actions/action_run people/uuid_of settlement/payouts/reverse_arrival
-- Takes an arrival back and keeps it as a reversal. Its payouts are looked for at once, and the rules never bring these together again.
create or replace function tekil.run_undoing(held tekil.action_request) returns tekil.action_run
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    moment constant timestamptz := clock_timestamp();
    undone_by constant text := 'request ' || held.request_id;
    wrong tekil.arrival_reversal;
begin
    wrong := tekil.reverse_arrival(tekil.uuid_of(substr(held.object_id, 9)), undone_by, held.reason);
    insert into tekil.settlement_proposal as p (rule, line_id, payouts, at, outcome, ended_by, ended_at, reason)
    select wrong.rule, d.line_id, wrong.payouts, moment, 'refused', undone_by, moment, held.reason from unnest(wrong.deposits) d (line_id)
    on conflict (line_id, payouts) where payouts is not null
    do update set outcome = excluded.outcome, ended_by = excluded.ended_by, ended_at = excluded.ended_at, reason = excluded.reason;
    return row ('executed', null, '{}')::tekil.action_run;
end
$$;
revoke all on function tekil.run_undoing(tekil.action_request) from public;
