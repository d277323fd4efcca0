-- The lines of a file that tekil.sum_slice has left to its import's last transaction. Null if the file has no slices: then it is all lines.
create or replace function tekil.unsummed_lines(file_id bigint) returns bigint[]
    language sql stable
    set search_path = pg_catalog
as $$
    select array(select unnest(s.loose_lines) from tekil.settlement_slice s where s.file_id = unsummed_lines.file_id)
     where exists (select from tekil.settlement_slice s where s.file_id = unsummed_lines.file_id)
$$;
revoke all on function tekil.unsummed_lines from public;
grant execute on function tekil.unsummed_lines to tekil_engine;
