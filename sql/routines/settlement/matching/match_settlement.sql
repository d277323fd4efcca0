-- needs: settlement/consequences/end_settled_lines settlement/matching/refuse_instalments settlement/consequences/check_fees settlement/matching/name_by_reference settlement/matching/match_open_lines settlement/matching/match_rest settlement/consequences/note_absences settlement/payouts/note_payouts settlement/consequences/review_chargebacks cases/close_explained_cases settlement/withdrawals/match_withdrawals
-- Ends a file's matching once all of its lines are there: what only the provider's references name, what is settled by
-- several lines, what it says of payouts, and what the file should have and has not. Returns the matches by rule; a row "held": the import is to
-- be refused (tekil.give_way). Absent payments are looked for only among those created at `absence_times`.
-- A row "other_currency" is a line that is not in its payment's currency: both codes and its physical line, then its record.
create or replace function tekil.match_settlement(file_id bigint, absence_times tstzmultirange default '{(,)}')
    returns setof tekil.settlement_count
    language plpgsql
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set enable_seqscan = off
    set jit = off
as $$
#variable_conflict use_column
declare
    file constant bigint := match_settlement.file_id;
    nameless bigint[];
    nameless_lines bigint[];
    counted tekil.settlement_count;
begin
    select array_agg(c.consequence_id), array_agg(c.line_id order by c.line_id) into nameless, nameless_lines
      from tekil.settlement_consequence c
     cross join lateral (select * from tekil.settlement_line x where x.line_id = c.line_id offset 0) l
     where c.file_id = file and c.state in ('held', 'pending') and not c.is_corrected and l.kind <> 'entry'
       and (l.payment_id is null or l.kind in ('refund', 'refund_reversal', 'void') and l.refund_id is null);
    if nameless is not null then
        perform tekil.name_by_reference((select f.provider_id from tekil.settlement_file f where f.file_id = file), nameless_lines);
        for counted in select * from tekil.match_open_lines(file, nameless) loop
            return next counted;
            if counted.what = 'held' then
                return;
            end if;
        end loop;
    end if;
    return query select * from tekil.match_rest((
        select array_agg(c.line_id) from tekil.settlement_consequence c
         where c.file_id = file and c.state in ('held', 'pending') and c.line_id is not null and not c.is_corrected));
    perform tekil.refuse_instalments(file);
    perform tekil.review_chargebacks(file);
    perform tekil.end_settled_lines(array(
        select c.consequence_id from tekil.settlement_consequence c where c.file_id = file and c.state in ('held', 'pending')));
    return query
    select 'other_currency', l.currency || p.currency || l.physical_line, l.record_no::bigint
      from tekil.settlement_consequence c
     cross join lateral (select * from tekil.settlement_line x where x.line_id = c.line_id offset 0) l
     cross join lateral (select x.currency from tekil.payment x where x.operation_id = l.payment_id offset 0) p
     where c.file_id = file and c.state in ('held', 'pending') and not c.is_corrected and l.currency <> p.currency
     order by l.record_no;
    perform tekil.match_withdrawals(f) from tekil.settlement_file f where f.file_id = file;
    perform tekil.note_payouts(file);
    perform tekil.close_explained_cases((select f.provider_id from tekil.settlement_file f where f.file_id = file));
    return query select * from tekil.note_absences(file, absence_times);
    perform tekil.check_fees(file); -- which may be held by now
end
$$;
revoke all on function tekil.match_settlement from public;
grant execute on function tekil.match_settlement to tekil_engine;
