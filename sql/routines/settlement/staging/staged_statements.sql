-- The providers that have a staged bank statement. It runs as the owner: an engine cannot see that file.
create or replace function tekil.staged_statements() returns setof bigint
    language sql stable security definer
    set search_path = pg_catalog
as $$
    select t.provider_id from tekil.settlement_turn t join tekil.settlement_file_all f on f.file_id = t.staged_file_id
     where f.kind = 'statement' order by t.provider_id
$$;
revoke all on function tekil.staged_statements() from public;
grant execute on function tekil.staged_statements() to tekil_engine;
