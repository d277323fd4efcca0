-- needs: setup/may_use_provider
-- The only merchant that may use a provider, or null.
create or replace function tekil.sole_merchant(provider bigint) returns bigint
    language sql stable
    set search_path = pg_catalog
as $$
    select min(u.merchant_id) from (select m.merchant_id from tekil.merchant m where tekil.may_use_provider(m.merchant_id, provider) limit 2) u
    having count(*) = 1
$$;
revoke all on function tekil.sole_merchant from public;
