-- Whether a change of a provider's settings may lead to another account at the provider.
create or replace function tekil.may_change_account(known jsonb, change jsonb) returns boolean
    language sql immutable
    set search_path = pg_catalog
as $$
    select exists (select from unnest('{url,capability,apiSecret,clientCertificate}'::text[]) f where change -> f <> known -> f)
$$;
revoke all on function tekil.may_change_account(jsonb, jsonb) from public;
