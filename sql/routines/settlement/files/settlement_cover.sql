-- The times of which a provider's files have every booking: proved, complete, with no line lost, and not held. with_file is
-- counted although it is held or still being imported.
create or replace function tekil.settlement_cover(provider_id bigint, with_file bigint) returns tstzmultirange
    language sql stable
    set search_path = pg_catalog
as $$
    select coalesce(range_agg(tstzrange(f.covers_from, f.covers_to)), '{}')
      from tekil.settlement_file f
     where f.provider_id = settlement_cover.provider_id and f.covers_to is not null
       and (f.state = 'imported' and f.consequences <> 'held' or f.file_id = with_file)
$$;
revoke all on function tekil.settlement_cover(bigint, bigint) from public;
grant execute on function tekil.settlement_cover(bigint, bigint) to tekil_engine;
