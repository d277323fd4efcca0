-- Whether every merchant may use a provider: it is internal, or it is nobody's default and was never granted.
create or replace function tekil.provider_is_shared(provider bigint) returns boolean
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    return exists (select from tekil.provider v where v.provider_id = provider and v.kind = 'internal')
        or not exists (select from tekil.merchant_provider g where g.provider_id = provider)
           and not exists (select from tekil.merchant m where m.default_provider_id = provider);
end
$$;
revoke all on function tekil.provider_is_shared(bigint) from public;
grant execute on function tekil.provider_is_shared(bigint) to tekil_engine;
