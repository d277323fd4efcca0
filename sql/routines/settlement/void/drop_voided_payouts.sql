-- needs: settlement/void/plan_void settlement/payouts/reverse_arrival settlement/payouts/change_payout
-- Takes a voided file's share out of payouts and deposits. The caller holds the payouts, and reverses their postings.
-- Returns the payouts that stay and need to be matched again.
create or replace function tekil.drop_voided_payouts(plan tekil.void_plan, voided_by text) returns uuid[]
    language plpgsql
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set jit = off
as $$
declare
    files constant bigint[] := plan.summed_files || plan.file_id;
    changed constant uuid[] := plan.reopened || array(
        select c.payout_id from tekil.payout_change c where c.file_id = any (files)
        union select x.payout_id from tekil.payout_failure x where x.file_id = plan.file_id and x.payout_id is not null
        union select p.payout_id from tekil.payout p where p.file_id = plan.file_id or p.line_id = any (plan.lines));
begin
    update tekil.payout p set written_off_minor = 0 where p.payout_id = any (plan.reopened);
    perform tekil.reverse_arrival(a, voided_by, 'file ' || plan.file_id || ' was voided') from unnest(plan.arrivals) a;
    update tekil.clearing_payout c set posted_minor = 0 where c.payout_id = any (plan.reopened);
    update tekil.clearing_line c set payout_id = null where c.payout_id = any (plan.dropped);
    update tekil.reconciliation_case c set state = 'resolved', resolved_at = clock_timestamp()
     where c.subject = any (plan.dropped) and c.state = 'open';
    delete from tekil.settlement_proposal p where p.payouts && plan.dropped or p.line_id = any (plan.lines);
    perform tekil.change_payout(c.payout_id, c.file_id, -c.amount_minor, -c.remainder) from tekil.payout_change c where c.file_id = any (files);
    delete from tekil.payout_change c where c.file_id = any (files);
    delete from tekil.payout_failure x where x.file_id = plan.file_id and (x.line_id is null or x.line_id = any (plan.lines));
    delete from tekil.payout p where p.payout_id = any (plan.dropped);
    update tekil.payout p set line_id = null where p.line_id = any (plan.lines);
    delete from tekil.payout_line i where i.file_id = plan.file_id;

    -- Another statement's copy of a deposit counts in its place.
    update tekil.deposit d set taken_back_by = null where d.taken_back_by = any (plan.lines);
    delete from tekil.deposit_word w where w.line_id = any (plan.lines);
    with gone as (delete from tekil.deposit d where d.line_id = any (plan.lines) returning d.*)
    update tekil.deposit d set is_counted = true, taken_back_by = c.taken_back_by
      from (select g.taken_back_by, (select min(o.line_id) from tekil.deposit o
                                      where o.name = g.name and o.place = g.place and o.file_id <> plan.file_id) as line_id
              from gone g where g.is_counted) c
     where d.line_id = c.line_id;
    delete from tekil.statement_span s where s.file_id = plan.file_id;
    return array(select p.payout_id from tekil.payout p where p.payout_id = any (changed));
end
$$;
revoke all on function tekil.drop_voided_payouts(tekil.void_plan, text) from public;
