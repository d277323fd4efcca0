-- The provider's ids of the charge that a stored dispute event is about.
create or replace function tekil.disputed_charges(event_body text) returns text[]
    language sql immutable
    set search_path = pg_catalog
as $$
    select array[b ->> 'providerReference', b #>> '{otherReferences,0}'] from cast(replace(event_body, '\u0000', '') as jsonb) b
$$;
revoke all on function tekil.disputed_charges from public;
grant execute on function tekil.disputed_charges to tekil_engine;
