-- needs: settlement/files/learn_sizes settlement/matching/refuse_instalments settlement/consequences/check_fees settlement/matching/name_by_reference settlement/files/held_beside settlement/files/give_way settlement/matching/match_lines settlement/matching/match_rest settlement/consequences/note_absences settlement/payouts/note_payouts settlement/consequences/review_chargebacks cases/close_explained_cases settlement/withdrawals/match_withdrawals
-- Ends a file's matching once all of its lines are there: what only the provider's references name, what is settled by
-- several lines, what it says of payouts, and what the file should have and has not. Returns the matches by rule; a row "held": the import is to
-- be refused (tekil.give_way).
create or replace function tekil.match_settlement(file_id bigint) returns setof tekil.settlement_count
    language plpgsql
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set enable_seqscan = off
    set jit = off
as $$
#variable_conflict use_column
declare
    file constant bigint := match_settlement.file_id;
    large constant int := 5000; -- lines
    nameless bigint[];
begin
    if (select count(*) from (select from tekil.settlement_line l where l.file_id = file limit large) l) = large then
        perform tekil.learn_sizes();
    end if;
    nameless := array(
        select c.line_id from tekil.settlement_consequence c join tekil.settlement_line l on l.line_id = c.line_id
         where c.file_id = file and not c.is_corrected and l.kind <> 'entry'
           and (l.payment_id is null or l.kind in ('refund', 'refund_reversal', 'void') and l.refund_id is null)
         order by c.line_id);
    if cardinality(nameless) > 0 then
        perform tekil.name_by_reference((select f.provider_id from tekil.settlement_file f where f.file_id = file), nameless);
        return query select * from tekil.give_way(file, tekil.held_beside(nameless));
        if found then
            return;
        end if;
        return query select * from tekil.match_lines(nameless, true);
        return query select * from tekil.match_lines(nameless, false);
        update tekil.settlement_consequence c set payment_id = l.payment_id
          from tekil.settlement_line l where c.file_id = file and l.line_id = c.line_id and c.payment_id is distinct from l.payment_id;
    end if;
    return query select * from tekil.match_rest(array(
        select c.line_id from tekil.settlement_consequence c where c.file_id = file and c.line_id is not null and not c.is_corrected));
    perform tekil.refuse_instalments(file);
    perform tekil.review_chargebacks(file);
    -- Nothing follows from what has just been settled.
    update tekil.settlement_consequence c set state = 'done', outcome = 'settled', ended_at = clock_timestamp()
     where c.file_id = file and not c.is_corrected and c.line_id is not null
       and (select coalesce((select r.status from tekil.refund r where r.refund_id = m.leg_id),
                            (select p.status from tekil.payment p where p.operation_id = m.leg_id))
              from tekil.settlement_match m where m.line_id = c.line_id) = 'Completed';
    perform tekil.match_withdrawals(f) from tekil.settlement_file f where f.file_id = file;
    perform tekil.note_payouts(file);
    perform tekil.close_explained_cases((select f.provider_id from tekil.settlement_file f where f.file_id = file));
    return query select * from tekil.note_absences(file);
    perform tekil.check_fees(file); -- which may be held by now
end
$$;
revoke all on function tekil.match_settlement(bigint) from public;
grant execute on function tekil.match_settlement(bigint) to tekil_engine;
