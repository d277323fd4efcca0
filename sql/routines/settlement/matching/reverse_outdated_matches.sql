-- needs: settlement/matching/reverse_matches
-- A line is matched to an open payment by the requested amount. If the payment then completes with another amount,
-- as after a partial capture, the match is reversed, so that the line opens a case for the difference.
create or replace function tekil.reverse_outdated_matches(consequence_ids bigint[]) returns void
    language plpgsql
    set search_path = pg_catalog
    set enable_seqscan = off
    set jit = off
as $$
declare
    outdated constant bigint[] := array(
        select m.line_id
          from tekil.settlement_consequence c
         cross join lateral (select * from tekil.settlement_match x where x.line_id = c.line_id offset 0) m
         cross join lateral (select * from tekil.payment x where x.operation_id = m.leg_id offset 0) p
         where c.consequence_id = any (consequence_ids) and not c.is_corrected and m.part = 0
           and p.status = 'Completed' and abs(m.amount_minor - p.captured_minor) > 1);
begin
    if cardinality(outdated) > 0 then
        perform tekil.reverse_matches(outdated, 'engine', 'the payment completed with another amount');
    end if;
end
$$;
revoke all on function tekil.reverse_outdated_matches from public;
grant execute on function tekil.reverse_outdated_matches to tekil_engine;
