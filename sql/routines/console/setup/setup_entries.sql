-- needs: console/version setup/setup_entry
-- The merchants, providers, webhooks, operators or limits, with their settings. Accounts are in console.account.
create function console.setup_entries(noun text) returns table (id text, settings jsonb)
    language sql stable security definer
    set search_path = pg_catalog
    set jit = off
as $$
    select e.id, e.settings from tekil.setup_entry e where e.noun = setup_entries.noun
$$;
revoke all on function console.setup_entries(text) from public;
grant execute on function console.setup_entries(text) to tekil_support, tekil_auditor, tekil_admin;
