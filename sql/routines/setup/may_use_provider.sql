-- needs: setup/provider_is_shared
-- Whether a merchant may send new payments to a provider: its default, a granted one or a shared one.
-- Refunds, inquiries and replays of earlier payments do not depend on it.
create or replace function tekil.may_use_provider(merchant bigint, provider bigint) returns boolean
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    return exists (select from tekil.merchant m where m.merchant_id = merchant and m.default_provider_id = provider)
        or exists (select from tekil.merchant_provider g where g.provider_id = provider and g.merchant_id = merchant and g.revoked_at is null)
        or tekil.provider_is_shared(provider);
end
$$;
revoke all on function tekil.may_use_provider(bigint, bigint) from public;
grant execute on function tekil.may_use_provider(bigint, bigint) to tekil_engine;
