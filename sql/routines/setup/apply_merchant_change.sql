-- needs: messages/start_events versions/set_api_version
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
revoke all on function tekil.apply_merchant_change(text, jsonb, bytea) from public;
