-- needs: settlement/staging/visible_rows
-- These lines of a file, or all of its lines if the ids are null. It has no settings of its own, so that a statement can inline it.
create or replace function tekil.file_lines(file_id bigint, line_ids bigint[]) returns setof tekil.settlement_line
    language sql stable
begin atomic
    select l.* from tekil.settlement_line l where file_lines.line_ids is null and l.file_id = file_lines.file_id
    union all
    select l.* from unnest(file_lines.line_ids) i (line_id)
     cross join lateral (select * from tekil.settlement_line x where x.line_id = i.line_id offset 0) l;
end;
revoke all on function tekil.file_lines from public;
grant execute on function tekil.file_lines to tekil_engine;
