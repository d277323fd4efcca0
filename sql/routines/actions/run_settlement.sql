-- needs: actions/action_run settlement/consequences/check_fees settlement/payouts/count_deposits settlement/payouts/grow_payouts settlement/payouts/look_for_payouts settlement/consequences/review_chargebacks cases/close_explained_cases
-- Releases what waits of a held settlement file; engines with the role reconcile apply it.
create or replace function tekil.run_settlement(held tekil.action_request) returns tekil.action_run
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    released int;
begin
    update tekil.settlement_file f set consequences = 'released', version = f.version + 1 where f.file_id::text = held.object_id;
    update tekil.settlement_consequence c set state = 'pending', next_at = clock_timestamp()
     where c.file_id::text = held.object_id and c.state = 'held';
    get diagnostics released = row_count;
    perform tekil.grow_payouts(held.object_id::bigint);
    perform tekil.count_deposits(array(select d.line_id from tekil.deposit d where d.file_id = held.object_id::bigint and d.place = 0));
    perform tekil.look_for_payouts(held.object_id::bigint);
    perform tekil.check_fees(held.object_id::bigint);
    perform tekil.review_chargebacks(held.object_id::bigint);
    perform tekil.close_explained_cases((select f.provider_id from tekil.settlement_file f where f.file_id::text = held.object_id));
    return row ('executed', null, jsonb_build_object('released', released))::tekil.action_run;
end
$$;
revoke all on function tekil.run_settlement(tekil.action_request) from public;
