-- Changes of merchants, their accounts and their webhooks.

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
    if change = 'grant' and exists (select from tekil.doubtful_grant d
                                     where d.merchant_id = (known ->> 'merchantId')::bigint and d.account_id = account) then
        is_granted := false; -- granting it again confirms it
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

-- Applies a change that tekil.preview_setup has accepted. Returns the merchant's number.
create or replace function tekil.apply_merchant_change(merchant_name text, change jsonb, key_hash bytea) returns bigint
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    known tekil.merchant;
    action text := change ->> 'change';
    provider bigint := (select v.provider_id from tekil.provider v where v.name = change ->> 'provider');
    granted bigint := (select v.provider_id from tekil.provider v where v.name = change ->> 'grantedProvider');
    fallback bigint := (select v.provider_id from tekil.provider v where v.name = change ->> 'fallbackProvider');
    account bigint := coalesce(change ->> 'accountId', change ->> 'defaultAccountId')::bigint;
    moment timestamptz := clock_timestamp();
    old_until timestamptz := moment + interval '1 millisecond' * coalesce((change ->> 'overlapMs')::bigint, 0);
begin
    if action = 'add' then
        insert into tekil.merchant (name, api_key_hash, default_account_id, default_provider_id)
        values (merchant_name, key_hash, account, provider);
    end if;
    select * into strict known from tekil.merchant m where m.name = merchant_name;
    if action in ('add', 'set', 'enable', 'disable') then
        update tekil.merchant m
           set default_account_id = case when change ? 'defaultAccountId' then account else m.default_account_id end,
               default_provider_id = coalesce(provider, m.default_provider_id),
               fallback_provider_id = case when change ? 'fallbackProvider' then fallback else m.fallback_provider_id end,
               amount_limit = case when change ? 'limit' then (change ->> 'limit')::numeric else m.amount_limit end,
               rate_per_second = case when change ? 'rate' then (change ->> 'rate')::int else m.rate_per_second end,
               refunds_allowed = coalesce((change ->> 'refunds')::boolean, m.refunds_allowed),
               withdrawals_allowed = coalesce((change ->> 'withdrawals')::boolean, m.withdrawals_allowed),
               withdraws_settled_only = coalesce((change ->> 'settledOnly')::boolean, m.withdraws_settled_only),
               approve_above = case when change ? 'approveAbove' then (change ->> 'approveAbove')::numeric else m.approve_above end,
               daily_limit = case when change ? 'dailyLimit' then (change ->> 'dailyLimit')::numeric else m.daily_limit end,
               disabled = case action when 'disable' then true when 'enable' then false else m.disabled end
         where m.merchant_id = known.merchant_id;
        perform tekil.set_api_version(known.merchant_id, (change ->> 'apiVersion')::int) where change ? 'apiVersion';
        perform tekil.start_events(known.merchant_id) where change -> 'events' = 'true';
        insert into tekil.event_subscription select known.merchant_id where change -> 'events' = 'true' on conflict do nothing;
        delete from tekil.event_subscription s where s.merchant_id = known.merchant_id and change -> 'events' = 'false';
    elsif action in ('rotate_key', 'revoke_old_keys', 'revoke_all_keys') then
        if action <> 'revoke_old_keys' then
            insert into tekil.merchant_old_key select known.api_key_hash, known.merchant_id, old_until where known.api_key_set_at is not null;
            update tekil.merchant m
               set api_key_hash = coalesce(key_hash, sha256(uuid_send(gen_random_uuid()))),
                   api_key_set_at = case when key_hash is not null then moment end
             where m.merchant_id = known.merchant_id;
        end if;
        -- Expired hashes stay, so that a revoked key cannot be set again.
        update tekil.merchant_old_key k set expires_at = old_until where k.merchant_id = known.merchant_id and k.expires_at > old_until;
    end if;
    if action in ('rotate_read_key', 'revoke_read_keys', 'revoke_old_keys', 'revoke_all_keys') then
        update tekil.merchant_read_key k set expires_at = old_until
         where k.merchant_id = known.merchant_id and coalesce(k.expires_at > old_until, action <> 'revoke_old_keys');
        insert into tekil.merchant_read_key select key_hash, known.merchant_id, moment where action = 'rotate_read_key';
    end if;
    -- A previous default provider stays the merchant's. Otherwise it would be nobody's, and open to all.
    if provider <> known.default_provider_id then
        granted := (select v.provider_id from tekil.provider v where v.provider_id = known.default_provider_id and v.kind <> 'internal');
    end if;
    if action = 'revoke_provider' then
        update tekil.merchant_provider g set revoked_at = moment where g.provider_id = granted and g.merchant_id = known.merchant_id;
        update tekil.merchant m set fallback_provider_id = null where m.merchant_id = known.merchant_id and m.fallback_provider_id = granted;
    else
        insert into tekil.merchant_provider as g (provider_id, merchant_id, granted_at)
        select distinct p.id, known.merchant_id, moment from unnest(array[granted, fallback]) p (id) where p.id is not null
        on conflict (provider_id, merchant_id) do update set granted_at = moment, revoked_at = null where g.revoked_at is not null;
    end if;
    if action = 'revoke_grant' then
        delete from tekil.merchant_account g where g.merchant_id = known.merchant_id and g.account_id = account;
    elsif account is not null then
        insert into tekil.merchant_account (merchant_id, account_id) values (known.merchant_id, account) on conflict do nothing;
        delete from tekil.doubtful_grant d where d.merchant_id = known.merchant_id and d.account_id = account;
    end if;
    return known.merchant_id;
end
$$;

-- What speaks against granting an account to a merchant (null: a new one). No kind if nothing does, or if it has the grant already.
--   foreign: another merchant's collection account, wallet or merchant account, which needs an override
--   shared:  a customer's account that another merchant can debit too, which gets a warning
create or replace function tekil.grant_conflict(merchant bigint, account bigint, out kind text, out other_merchant text)
    language sql stable
    set search_path = pg_catalog
as $$
    select case when a.collection_of = merchant then null
                when a.is_wallet or a.kind = 'merchant' and o.name is not null then 'foreign'
                when o.name is not null then 'shared' end, o.name
      from tekil.account a
      left join tekil.merchant o on o.merchant_id = coalesce(a.collection_of, (
               select g.merchant_id from tekil.merchant_account g
                where g.merchant_id = any (array(select m.merchant_id from tekil.merchant m where m.merchant_id is distinct from merchant))
                  and g.account_id = account order by g.granted_at limit 1))
     where a.account_id = account
       and not exists (select from tekil.merchant_account g left join tekil.doubtful_grant d using (merchant_id, account_id)
                        where g.merchant_id = merchant and g.account_id = account and d.found_at is null)
$$;

-- Checks a change of a merchant's webhook. A URL's query may hold a token, so `after` shows only its digest.
create or replace function tekil.webhook_change(change text, fields jsonb, known jsonb, out problem jsonb,
    out before jsonb, out after jsonb)
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    merged constant jsonb := coalesce(known, '{}') || fields;
    url constant text := fields ->> 'webhookUrl';
    sets_address constant boolean := change = 'set' or fields ?| '{webhookUrl,allowPrivate}';
begin
    problem := case
        when change = 'add' and known is not null then tekil.setup_problem('name', 'has_webhook')
        when change <> 'add' and known is null then tekil.setup_problem('name', 'no_webhook')
        when fields ? 'eventId' and (select tekil.find_event(m.merchant_id, fields ->> 'eventId') from tekil.merchant m
                                      where m.name = known ->> 'name') is null
        then tekil.setup_problem('eventId', 'no_event')
        -- The command line accepts a name that may resolve to a private address, and warns instead.
        when fields -> 'warnedOfLocalhost' = 'true' and url ~* '^https?://localhost([:/?]|$)' then null
        when sets_address and merged -> 'allowPrivate' is distinct from 'true'
         and tekil.is_private_url(merged ->> 'webhookUrl')
        then tekil.setup_problem('webhookUrl', 'private_address') end;

    before := known - 'connection' || '{"secret":"active"}';
    after := case when change = 'remove' then '{"webhookUrl":null}'
                  when change = 'test' then '{"connection":"waiting"}'
                  when change = 'resend' then fields || '{"delivery":"waiting"}'
                  when change in ('set', 'enable') then fields
                  else fields || '{"secret":"new"}' end - 'warnedOfLocalhost';
    if sets_address and known -> 'disabled' = 'true' then -- setting the address enables it again
        after := after || '{"disabled":false}';
    end if;
    if url like '%?%' then
        after := after || jsonb_build_object('webhookUrl',
            split_part(url, '?', 1) || '?…' || left(encode(sha256(convert_to(url, 'UTF8')), 'hex'), 4));
    end if;
end
$$;

-- Whether a URL plainly names a private address. This is a hint for forms; the engine checks the resolved address at each delivery.
create or replace function tekil.is_private_url(url text) returns boolean
    language sql immutable parallel safe
    return url ~* '^[a-z]+://(localhost|\[::1\]|(127|10|0)([.][0-9]+){3}|(192[.]168|169[.]254|172[.](1[6-9]|2[0-9]|3[01]))([.][0-9]+){2})([:/?]|$)';

-- Checks a change of an account. Admins read the audit log but not customers' names, so those are masked in both states.
create or replace function tekil.account_change(change text, fields jsonb, known tekil.account, out problem jsonb,
    out before jsonb, out after jsonb)
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    is_customer boolean := coalesce(known.kind, fields ->> 'accountKind') = 'customer';
begin
    problem := case
        when change <> 'open' and (known.kind = 'system' or known.status <> 'open') then tekil.setup_problem('name', 'no_account')
        when change = 'close' and exists (select from tekil.merchant m where not m.disabled
                                             and (m.merchant_id = known.collection_of or m.default_account_id = known.account_id))
            then tekil.setup_problem(null, 'in_use')
        when change = 'close' and exists (select from tekil.account_balance b where b.account_id = known.account_id
                                             and (b.available_minor <> 0 or b.reserved_minor <> 0
                                                  or b.account_id in (select d.account_id from tekil.debt d)))
            then tekil.setup_problem(null, 'not_empty')
        when change = 'close' and tekil.has_open_stages(known.account_id) then tekil.setup_problem(null, 'open_stages') end;
    before := case when change <> 'open' then jsonb_build_object('status', known.status,
        'owner', case when is_customer then '•••' || right(known.owner_name, 2) else known.owner_name end) end;
    after := case change when 'close' then '{"status":"closed"}' else fields end;
    if is_customer and after ->> 'owner' is not null then
        after := after || jsonb_build_object('owner', '•••' || right(after ->> 'owner', 2));
    end if;
end
$$;

-- The entries that adding funds would post. The funding account is named by its purpose, because it may not exist yet.
create or replace function tekil.preview_funding(object_id text, amount_minor bigint) returns tekil.action_look
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    look tekil.action_look;
    target tekil.account;
begin
    select * into target from tekil.account a
     where a.account_id = case when object_id ~ '^[0-9]{1,18}$' then object_id::bigint end and a.kind <> 'system' and a.status = 'open';
    if not found then
        look.code := 'change_invalid';
        look.facts := tekil.setup_problem('name', 'no_account');
    elsif (amount_minor between 1 and 1000000000000000) is not true then
        look.code := 'amount_invalid';
    else
        look.object_id := target.account_id::text;
        look.object_version := 0;
        look.amount_minor := amount_minor;
        look.currency := target.currency;
        look.warnings := '[]';
        look.effect := tekil.effect_json(array[
            row (null, 'entry', 1, null, -amount_minor, target.currency, null, '{"purpose":"funding"}')::tekil.effect_preview,
            row (null, 'entry', 2, target.account_id, amount_minor, target.currency, null, null)::tekil.effect_preview])
            || jsonb_build_object('setup', jsonb_build_object('change', 'fund', 'name', look.object_id),
                                  'before', '{}'::jsonb, 'after', '{}'::jsonb);
    end if;
    return look;
end
$$;
