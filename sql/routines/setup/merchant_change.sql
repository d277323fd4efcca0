-- needs: setup/offers_checkout setup/setup_problem setup/provider_is_shared setup/grant_conflict
-- Checks a change of a merchant against its rows. `after` holds the settings that the change sets.
create or replace function tekil.merchant_change(change text, fields jsonb, known jsonb,
    out problem jsonb, out before jsonb, out after jsonb)
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    account_field text := case when fields ? 'accountId' then 'accountId' else 'defaultAccountId' end;
    account bigint := (fields ->> account_field)::bigint;
    is_granted boolean := exists (select from tekil.merchant_account g
                                   where g.merchant_id = (known ->> 'merchantId')::bigint and g.account_id = account);
    is_foreign boolean := (tekil.grant_conflict((known ->> 'merchantId')::bigint, account)).kind = 'foreign';
    provider tekil.provider := (select v from tekil.provider v where v.name = fields ->> 'grantedProvider');
    fallback tekil.provider := (select v from tekil.provider v where v.name = (known || fields) ->> 'fallbackProvider');
    no_read_key jsonb := case when known ->> 'readKeyCreatedAt' is null then '{}' else '{"readKey":"revoked"}' end;
    paying_field text := (
        select min(f) from unnest('{provider,grantedProvider,fallbackProvider}'::text[]) f join tekil.provider v on v.name = fields ->> f
         where v.payout_merchant_id is not null
           and (v.payout_merchant_id is distinct from (known ->> 'merchantId')::bigint) <> (change = 'revoke_provider'));
begin
    problem := case
        when change = 'revoke_grant' then
            case when account = (known ->> 'defaultAccountId')::bigint then tekil.setup_problem('accountId', 'default_account') end
        when provider.kind = 'internal' then tekil.setup_problem('grantedProvider', 'internal_provider')
        when paying_field is not null then tekil.setup_problem(paying_field, 'pays_merchant')
        when fallback.name = (known || fields) ->> 'provider'
            then tekil.setup_problem(case when fields ? 'fallbackProvider' then 'fallbackProvider' else 'provider' end, 'same_provider')
        when fields ->> 'fallbackProvider' is not null and not tekil.offers_checkout(fallback.kind, fallback.features)
            then tekil.setup_problem('fallbackProvider', 'no_checkout')
        when change = 'revoke_provider' then tekil.setup_problem('grantedProvider',
            case when provider.name = known ->> 'provider' then 'default_provider'
                 when tekil.provider_is_shared(provider.provider_id) then 'shared_provider' end)
        when change = 'revoke_old_keys' and known ->> 'oldKeyExpiresAt' is null then tekil.setup_problem(null, 'no_old_key')
        when account is not null and not exists (select from tekil.account a
                                                  where a.account_id = account and a.kind <> 'system' and a.status = 'open')
            then tekil.setup_problem(account_field, 'no_account')
        when is_foreign and fields -> 'allowForeignAccount' is distinct from 'true' then tekil.setup_problem(account_field, 'foreign_account') end;
    if is_foreign is not true then
        fields := fields - 'allowForeignAccount';
    end if;
    before := known || jsonb_build_object('accountId', case when is_granted then account end,
        'grantedProvider', case when known -> 'providers' ? provider.name then provider.name end,
        'apiKey', case when known ->> 'keyCreatedAt' is null then 'revoked' else 'active' end,
        'readKey', case when known ->> 'readKeyCreatedAt' is not null then 'active' end,
        'oldKeys', case when known ->> 'oldKeyExpiresAt' is null then 'revoked' else 'active' end);
    after := case change
        when 'add' then fields || '{"apiKey":"new"}'
        when 'rotate_key' then fields || '{"apiKey":"new"}'
        when 'rotate_read_key' then fields || '{"readKey":"new"}'
        when 'revoke_read_keys' then no_read_key
        when 'revoke_old_keys' then '{"oldKeys":"revoked"}'
        when 'revoke_all_keys' then '{"apiKey":"revoked","oldKeys":"revoked"}' || no_read_key
        when 'revoke_grant' then '{"accountId":null}'
        when 'revoke_provider' then jsonb_build_object('grantedProvider', null, 'fallbackProvider', nullif(fallback.name, provider.name))
        else fields end;
    after := after || (select coalesce(jsonb_object_agg(f.key, trim_scale(f.value::numeric)::text), '{}') from jsonb_each_text(after) f
                        where f.key in ('limit', 'approveAbove', 'dailyLimit') and f.value is not null);
end
$$;
revoke all on function tekil.merchant_change(text, jsonb, jsonb) from public;
