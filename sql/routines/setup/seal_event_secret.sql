-- needs: setup/sealed_for
-- Replaces an event secret that is stored in clear text, current or previous, by its encrypted form.
create or replace function tekil.seal_event_secret(provider bigint, clear_hash bytea, sealed bytea) returns void
    language sql security definer
    set search_path = pg_catalog
as $$
    update tekil.provider_secret s
       set events_secret = case when sha256(s.events_secret) = clear_hash and tekil.sealed_for(s.events_secret) is null
                                then sealed else s.events_secret end,
           old_secret = case when sha256(s.old_secret) = clear_hash and tekil.sealed_for(s.old_secret) is null
                             then sealed else s.old_secret end
     where s.provider_id = provider and tekil.sealed_for(sealed) is not null
$$;
revoke all on function tekil.seal_event_secret(bigint, bytea, bytea) from public;
grant execute on function tekil.seal_event_secret(bigint, bytea, bytea) to tekil_engine;
