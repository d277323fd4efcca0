-- needs: evidence/keep_reports
-- tekil.keep_reports for engines of schema 82, which pass no responses.
create or replace function tekil.keep_reports(ids uuid[], codes text[], references_ text[]) returns void
    language sql
    set search_path = pg_catalog
as $$
    select tekil.keep_reports(ids, codes, references_, null)
$$;
revoke all on function tekil.keep_reports(uuid[], text[], text[]) from public;
grant execute on function tekil.keep_reports(uuid[], text[], text[]) to tekil_engine;
