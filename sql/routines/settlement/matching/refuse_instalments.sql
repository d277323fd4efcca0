-- needs: settlement/matching/reverse_matches
-- Takes the last instalment of a Completed payment back where all are there and are together another sum than the payment: what
-- follows is decided when its line is looked at. An Unknown one they do not complete (tekil.judge_lines).
create or replace function tekil.refuse_instalments(file_id bigint) returns void
    language plpgsql
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set enable_seqscan = off
    set jit = off
as $$
#variable_conflict use_column
declare
    wrong constant bigint[] := array(
        select max(l.line_id)
          from tekil.settlement_file f
          join tekil.settlement_match m on m.rule = 'R7' and m.at >= f.imported_at
          join tekil.settlement_line l on l.line_id = m.line_id and l.file_id = f.file_id
          join tekil.payment p on p.operation_id = m.leg_id and p.status = 'Completed'
         cross join lateral (select count(*) as parts, sum(x.amount_minor) as together
                               from tekil.settlement_match x where x.leg_id = m.leg_id) t
         where f.file_id = refuse_instalments.file_id and t.parts = l.instalments
           and t.together <> coalesce(p.captured_minor, p.amount_minor)
         group by m.leg_id);
begin
    if cardinality(wrong) = 0 then
        return;
    end if;
    perform tekil.reverse_matches(wrong, 'tekil', 'its instalments are together another sum than the payment');
    insert into tekil.settlement_consequence (file_id, line_id, payment_id, state, next_at)
    select l.file_id, l.line_id, l.payment_id, case f.consequences when 'held' then 'held' else 'pending' end, clock_timestamp()
      from tekil.settlement_line l join tekil.settlement_file f on f.file_id = l.file_id
     where l.line_id = any (wrong)
       and not exists (select from tekil.settlement_consequence c where c.file_id = l.file_id and c.line_id = l.line_id);
end
$$;
revoke all on function tekil.refuse_instalments(bigint) from public;
grant execute on function tekil.refuse_instalments(bigint) to tekil_engine;
