-- needs: ledger/system_account payments/collection_account
-- The account of a purpose, opened when first needed. Suspense replaces a closed collection account.
create or replace function tekil.owner_account(purpose text, currency text, provider bigint, merchant bigint) returns bigint
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    collection constant bigint := case purpose when 'collection' then tekil.collection_account(merchant, currency) end;
begin
    return coalesce((select a.account_id from tekil.account a where a.account_id = collection and a.status = 'open'),
                    tekil.system_account(replace(purpose, 'collection', 'suspense'), currency, case purpose when 'clearing' then provider end));
end
$$;
revoke all on function tekil.owner_account from public;
