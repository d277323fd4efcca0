-- The first day from `earliest` on that a pass reads: one of its overlap with the last pass, or one with an undecided payment.
create or replace function tekil.next_fetch_day(state tekil.settlement_fetch, earliest date) returns date
    language sql immutable
    set search_path = pg_catalog
as $$
    select least(greatest(earliest, state.fetched_through - 2), (select min(d) from unnest(state.undecided_days) d where d >= earliest))
$$;
revoke all on function tekil.next_fetch_day from public;
grant execute on function tekil.next_fetch_day to tekil_engine;
