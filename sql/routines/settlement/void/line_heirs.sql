-- For each line of a file that another effective file lists too, the file that inherits it: the first with the same content,
-- or else the first with its own version.
create or replace function tekil.line_heirs(voided bigint) returns setof tekil.settlement_repeat
    language sql stable
    set search_path = pg_catalog
    set jit = off
as $$
    select distinct on (r.line_id) r.*
      from tekil.settlement_line l
      join tekil.settlement_repeat r using (line_id)
      join tekil.settlement_file f on f.file_id = r.file_id and f.state = 'imported' and f.consequences <> 'held'
     where l.file_id = voided order by r.line_id, r.replacement is not null, r.file_id
$$;
revoke all on function tekil.line_heirs(bigint) from public;
