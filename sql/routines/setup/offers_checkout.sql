-- Whether a provider of this kind, with these features, has a hosted payment page.
create or replace function tekil.offers_checkout(kind text, features text[]) returns boolean
    language sql immutable
    set search_path = pg_catalog
as $$
    select kind in ('stripe', 'iyzico') or kind = 'generic' and ('checkout' = any (features)) is true
$$;
revoke all on function tekil.offers_checkout from public;
