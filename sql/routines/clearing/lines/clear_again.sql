-- Has a line's postings brought up to date, after its payment or its case has changed.
create or replace function tekil.clear_again(line bigint) returns void
    language sql
    set search_path = pg_catalog
as $$
    update tekil.settlement_file f set cleared_line = least(f.cleared_line, line - 1) from tekil.settlement_line l
     where l.line_id = line and f.file_id = l.file_id
$$;
revoke all on function tekil.clear_again from public;
