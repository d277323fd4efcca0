-- needs: settlement/files/held_beside settlement/files/give_way settlement/matching/match_lines
-- Matches the lines of these consequences, after references have named their payments. Returns the matches by rule, or a row "held"
-- if the import is to be refused (tekil.give_way).
create or replace function tekil.match_open_lines(file_id bigint, consequence_ids bigint[]) returns setof tekil.settlement_count
    language plpgsql
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set enable_seqscan = off
    set jit = off
as $$
declare
    lines constant bigint[] := array(
        select c.line_id from tekil.settlement_consequence c where c.consequence_id = any (consequence_ids) order by c.line_id);
begin
    return query select * from tekil.give_way(match_open_lines.file_id, tekil.held_beside(lines));
    if found then
        return;
    end if;
    return query select * from tekil.match_lines(lines, true);
    return query select * from tekil.match_lines(lines, false);
    update tekil.settlement_consequence c set payment_id = (select l.payment_id from tekil.settlement_line l where l.line_id = c.line_id)
     where c.consequence_id = any (consequence_ids);
end
$$;
revoke all on function tekil.match_open_lines from public;
grant execute on function tekil.match_open_lines to tekil_engine;
