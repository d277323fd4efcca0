-- Has the tables of settlement lines measured as the running import sees them. The server's own ANALYZE counts nothing that is not committed
-- yet: where it came by while a large file was read, each line seems to be the only one, and is looked for among all others. It runs as the
-- owner, since only an owner may. Until the import ends nobody else measures them. Another import that does the same is not waited for long.
create or replace function tekil.learn_sizes() returns void
    language plpgsql security definer
    set search_path = pg_catalog
    set lock_timeout = '6s'
as $$
begin
    analyze tekil.settlement_line, tekil.settlement_consequence, tekil.settlement_match, tekil.deposit, tekil.deposit_word;
exception
    when lock_not_available then
        null;
end
$$;
revoke all on function tekil.learn_sizes() from public;
grant execute on function tekil.learn_sizes() to tekil_engine;
