-- needs: settlement/void/plan_void settlement/matching/name_by_reference settlement/matching/match_lines settlement/matching/match_rest settlement/consequences/note_open_lines settlement/payouts/note_deposits settlement/withdrawals/name_withdrawals
-- Matches and judges the lines that take the place of a voided file's: `added` are new, and the plan's siblings start again.
create or replace function tekil.rematch_after_void(plan tekil.void_plan, provider bigint, added bigint[]) returns void
    language plpgsql
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set jit = off
as $$
declare
    moment constant timestamptz := clock_timestamp();
    loose constant bigint[] := array(select l.line_id from tekil.settlement_line l where l.line_id = any (plan.siblings || added)
                                        and not exists (select from tekil.settlement_match m where m.line_id = l.line_id) order by 1);
begin
    if cardinality(added) > 0 then
        perform tekil.name_by_reference(provider, added);
        perform tekil.note_deposits(array_agg(l.line_id), '{}', array_agg(l.record_no), array_agg(null::text), array_agg(null::jsonb))
           from tekil.settlement_line l where l.line_id = any (added) and l.kind = 'entry' group by l.file_id;
    end if;
    perform tekil.match_lines(loose, true);
    perform tekil.match_lines(array(select x from unnest(loose) x where not exists (select from tekil.settlement_match m where m.line_id = x)), false);
    perform tekil.match_rest(loose);
    perform tekil.note_open_lines(added);
    perform tekil.name_withdrawals(added);
    update tekil.settlement_consequence c set state = 'pending', outcome = null, ended_at = null, next_at = moment
      from tekil.settlement_line l
     where l.line_id = any (loose) and c.file_id = l.file_id and c.line_id = l.line_id and c.state = 'done' and not c.is_corrected;
    -- What was a second charge beside the voided line is the payment's own.
    update tekil.reconciliation_case c set state = 'resolved', resolved_at = moment
     where c.state = 'open' and c.kind = 'duplicate_charge' and c.line_id = any (loose)
       and exists (select from tekil.settlement_match m where m.line_id = c.line_id)
       and (select count(*) from tekil.reconciliation_case_fact f where f.case_id = c.case_id and not f.is_voided) = 1;
    -- A sibling may have left its fee and its amount to the voided line.
    delete from tekil.clearing_line c where c.line_id = any (plan.siblings) and c.fee_minor = 0 and c.adjusted_minor = 0 and c.added_minor = 0;
    update tekil.clearing_line c set claimed_minor = null where c.line_id = any (plan.siblings);
    update tekil.settlement_file f set cleared_line = 0
     where f.file_id in (select l.file_id from tekil.settlement_line l where l.line_id = any (plan.siblings));
end
$$;
revoke all on function tekil.rematch_after_void(tekil.void_plan, bigint, bigint[]) from public;
