-- needs: settlement/void/plan_void settlement/matching/reverse_matches settlement/files/withdraw_settlement unsettled/uncount_sales
-- Deletes a voided file's lines, so that they can be imported again. Another file that lists one inherits it, with its matches
-- and postings, or gets its own version stored. Returns those new lines.
create or replace function tekil.drop_voided_lines(plan tekil.void_plan, voided_by text) returns bigint[]
    language plpgsql
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set jit = off
as $$
declare
    heirs constant tekil.settlement_repeat[] := array(select h from tekil.line_heirs(plan.file_id) h);
    heir tekil.settlement_repeat;
    others tekil.settlement_repeat[];
    line tekil.settlement_line;
    added bigint[] := '{}';
begin
    -- A held file cannot inherit, and would lack these lines.
    perform tekil.withdraw_settlement(array(select distinct r.file_id from tekil.settlement_repeat r where r.line_id = any (plan.lines)),
                                      'a file with the same lines was voided');
    others := array(select r from unnest(heirs) h join tekil.settlement_repeat r using (line_id)
                     where h.replacement is not null and r.file_id <> h.file_id);
    perform tekil.reverse_matches(plan.lines, voided_by, 'file ' || plan.file_id || ' was voided');
    perform tekil.uncount_sales(plan.lines);
    delete from tekil.clearing_line c where c.line_id = any (plan.lines);
    delete from tekil.settlement_consequence c
     where c.line_id = any (plan.lines) or c.file_id = plan.file_id and (c.line_id is null or c.is_corrected);
    delete from tekil.settlement_repeat r where r.file_id = plan.file_id or (r.line_id, r.file_id) in (select h.line_id, h.file_id from unnest(heirs) h);
    delete from tekil.settlement_line l where l.line_id = any (plan.lines);

    update tekil.settlement_line l set file_id = h.file_id, record_no = h.record_no, physical_line = h.physical_line
      from unnest(heirs) h where l.line_id = h.line_id;
    update tekil.settlement_consequence x set file_id = h.file_id from unnest(heirs) h where x.line_id = h.line_id and x.file_id = plan.file_id;
    update tekil.clearing_line x set file_id = h.file_id from unnest(heirs) h where x.line_id = h.line_id;
    update tekil.deposit x set file_id = h.file_id from unnest(heirs) h where x.line_id = h.line_id;
    update tekil.payout_failure x set file_id = h.file_id from unnest(heirs) h where x.line_id = h.line_id;
    delete from tekil.clearing_file f where f.file_id = plan.file_id;

    foreach heir in array array(select h from unnest(heirs) h where h.replacement is not null) loop
        line := jsonb_populate_record(null::tekil.settlement_line, heir.replacement);
        line.line_id := nextval(pg_get_serial_sequence('tekil.settlement_line_all', 'line_id'));
        insert into tekil.settlement_line overriding system value select line.*;
        insert into tekil.settlement_repeat
        select line.line_id, r.file_id, r.record_no, r.physical_line, case when r.replacement ->> 'line_hash' <> line.line_hash::text then r.replacement end
          from unnest(others) r where r.line_id = heir.line_id;
        update tekil.payout_line i set line_id = line.line_id where i.provider_id = line.provider_id and i.line_id = heir.line_id;
        added := added || line.line_id;
    end loop;
    delete from tekil.payout_line i where i.line_id = any (plan.lines);
    update tekil.settlement_file f
       set inserted_count = f.inserted_count + h.lines, known_count = f.known_count - h.lines, cleared_line = 0, version = f.version + 1
      from (select x.file_id, count(*) as lines from unnest(heirs) x group by x.file_id) h where f.file_id = h.file_id;
    return added;
end
$$;
revoke all on function tekil.drop_voided_lines(tekil.void_plan, text) from public;
