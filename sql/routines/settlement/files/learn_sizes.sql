-- Runs ANALYZE on the tables that a large import fills, because it outruns autovacuum: with the statistics of an empty table, the planner
-- reads a whole index for each line. It runs as the owner, since only an owner may.
create or replace function tekil.learn_sizes() returns void
    language plpgsql security definer
    set search_path = pg_catalog
    set default_statistics_target = 20 -- a small sample keeps its transaction short
    set lock_timeout = '2s'
as $$
begin
    analyze tekil.settlement_line_all, tekil.settlement_consequence_all, tekil.settlement_match_all, tekil.deposit_all, tekil.deposit_word_all;
exception
    when lock_not_available then
        null;
end
$$;
revoke all on function tekil.learn_sizes() from public;
grant execute on function tekil.learn_sizes() to tekil_engine;
