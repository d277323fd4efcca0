-- The setup as operators and approvers see it.

-- Merchants, providers, webhooks, channels, operators and limits, with their settings under the field names of setup changes.
-- The command line and the console list these. It holds no secret, and no query of a webhook URL.
create or replace view tekil.setup_entry as
with access as (
    select m.name as merchant, v.name as provider
      from (select x.default_provider_id as provider_id, x.merchant_id from tekil.merchant x
            union
            select g.provider_id, g.merchant_id from tekil.merchant_provider g where g.revoked_at is null) a
      join tekil.merchant m on m.merchant_id = a.merchant_id
      join tekil.provider v on v.provider_id = a.provider_id)
select 'merchant' as noun, m.name as id, jsonb_build_object('merchantId', m.merchant_id, 'name', m.name, 'disabled', m.disabled,
           'defaultAccountId', m.default_account_id, 'provider', v.name, 'limit', trim_scale(m.amount_limit)::text,
           'fallbackProvider', (select f.name from tekil.provider f where f.provider_id = m.fallback_provider_id),
           'rate', m.rate_per_second, 'refunds', m.refunds_allowed, 'withdrawals', m.withdrawals_allowed,
           'approveAbove', trim_scale(m.approve_above)::text, 'dailyLimit', trim_scale(m.daily_limit)::text,
           'settledOnly', m.withdraws_settled_only, 'apiVersion', m.api_version, 'keyCreatedAt', tekil.utc_text(m.api_key_set_at),
           'events', exists (select from tekil.event_subscription s where s.merchant_id = m.merchant_id),
           'readKeyCreatedAt', (select tekil.utc_text(k.created_at) from tekil.merchant_read_key k
                                 where k.merchant_id = m.merchant_id and k.expires_at is null),
           'oldKeyExpiresAt', (select tekil.utc_text(max(k.expires_at))
                                 from (select x.merchant_id, x.expires_at from tekil.merchant_old_key x
                                       union all select x.merchant_id, x.expires_at from tekil.merchant_read_key x) k
                                where k.merchant_id = m.merchant_id and k.expires_at > statement_timestamp()),
           'providers', array(select a.provider from access a where a.merchant = m.name order by a.provider collate "C"),
           'doubtfulAccountIds', array(select d.account_id from tekil.doubtful_grant d where d.merchant_id = m.merchant_id
                                        order by d.account_id limit 101),
           -- A merchant may have an account for each customer, so only the first 101 are listed.
           'accountIds', array(select g.account_id from tekil.merchant_account g where g.merchant_id = m.merchant_id
                                order by g.account_id limit 101)) as settings
  from tekil.merchant m join tekil.provider v on v.provider_id = m.default_provider_id
union all
select 'provider', v.name, jsonb_build_object('providerId', v.provider_id, 'name', v.name, 'disabled', v.disabled,
           'url', regexp_replace(v.base_url, '//[^/]*@', '//'), 'simulated', v.simulated,
           'capability', coalesce(nullif(concat_ws(',', case when v.can_idempotent then 'idempotent' end,
                                                        case when v.can_inquiry then 'inquiry' end), ''), 'none'),
           'timeoutMs', v.timeout_ms, 'keyWindowMs', (extract(epoch from v.key_window) * 1000)::bigint,
           'inquiryGraceMs', (extract(epoch from v.inquiry_grace) * 1000)::bigint, 'notFoundFinal', v.not_found_final,
           'maxConcurrency', v.max_concurrency, 'definiteRefusals', v.definite_refusals, 'profile', v.settlement_profile,
           'cutOff', to_char(v.settlement_cut_off, 'HH24:MI'), 'zone', v.settlement_zone, 'folder', v.settlement_folder,
           'settlementGraceMs', (extract(epoch from v.settlement_grace) * 1000)::bigint,
           'feePercent', trim_scale(v.settlement_fee_percent)::text, 'feeFixed', trim_scale(v.settlement_fee_fixed)::text,
           'secretCreatedAt', tekil.utc_text(s.set_at),
           'oldSecretExpiresAt', case when s.old_expires_at > statement_timestamp() then tekil.utc_text(s.old_expires_at) end,
           'features', nullif(array_to_string(v.features, ','), ''), 'publicUrl', v.public_url, 'paymentMethods', v.payment_methods,
           'providerKind', v.kind, 'version', v.version, 'proxy', v.proxy_url, 'rate', v.rate_per_second, 'ratePerMinute', v.rate_per_minute,
           'shared', tekil.provider_is_shared(v.provider_id),
           'merchants', array(select a.merchant from access a where a.provider = v.name order by a.merchant collate "C"),
           'eventSecret', tekil.secret_status(s.events_secret),
           'connection', case when t.provider_id is not null then coalesce(t.result, 'waiting') end, 'connectionDetail', t.detail,
           'connectionTestedAt', tekil.utc_text(t.requested_at))
       || case when v.kind = 'internal' then '{}' else jsonb_build_object(
           'feesPaidBy', case when v.merchant_pays_fees then 'merchant' else 'operator' end,
           'payoutsTo', case when v.payout_merchant_id is null then 'operator' else 'merchant' end,
           'bankText', v.bank_text,
           'otherTraffic', case when v.expects_other_traffic then 'expected' else 'none' end) end
       || case when v.kind <> 'generic' then '{}' else jsonb_build_object('protocol', v.protocol::text) end
       || case when v.kind not in ('stripe', 'iyzico') then '{}' else jsonb_build_object(
           'fetchFrom', f.starts_on, 'fetchEveryMs', (extract(epoch from coalesce(f.every, '1 hour')) * 1000)::bigint,
           'fetchStatus', case when f.starts_on is null then 'off' when f.failing_since is not null then 'failing'
                               when f.leased_until > statement_timestamp() or f.next_day is not null then 'fetching'
                               when f.next_at <= statement_timestamp() then 'waiting' else 'scheduled' end,
           'fetchingDay', coalesce(f.refetch_from, f.next_day),
           'fetchedRows', case when coalesce(f.refetch_from, f.next_day) is not null then f.pass_rows end,
           'fetchedAt', tekil.utc_text(f.succeeded_at), 'fetchFailedAt', tekil.utc_text(f.failed_at),
           'fetchError', f.error_cause, 'fetchErrorDetail', f.error_detail) end
       || (select jsonb_object_agg(n.name, tekil.secret_status(c.value))
             from unnest('{apiSecret,clientCertificate,ca,proxyLogin}'::text[]) n (name)
             left join tekil.provider_credential c on c.provider_id = v.provider_id and c.name = n.name)
  from tekil.provider v
  left join tekil.provider_secret s on s.provider_id = v.provider_id
  left join tekil.settlement_fetch f on f.provider_id = v.provider_id
  left join tekil.provider_test t on t.provider_id = v.provider_id
union all
select 'webhook', m.name, jsonb_build_object('name', m.name, 'webhookUrl', regexp_replace(e.url, '[?].*', '?…'),
           'allowPrivate', e.allow_private, 'disabled', e.disabled_at is not null,
           'failingSince', tekil.utc_text(e.failing_since), 'lastError', e.last_error,
           'connection', case when t.test_result ? 'error' then 'failed' when t.test_result is not null then 'passed'
                              when t.position is not null then 'waiting' end,
           'connectionDetail', t.test_result -> 'error', 'connectionTestedAt', tekil.utc_text(t.created_at),
           'signingSecret', (select tekil.secret_status(s.secret) from tekil.webhook_secret s
                              where s.merchant_id = e.merchant_id and s.expires_at is null),
           'secretCreatedAt', (select tekil.utc_text(s.created_at) from tekil.webhook_secret s
                                where s.merchant_id = e.merchant_id and s.expires_at is null),
           'oldSecretExpiresAt', (select tekil.utc_text(max(s.expires_at)) from tekil.webhook_secret s
                                   where s.merchant_id = e.merchant_id and s.expires_at > statement_timestamp()))
  from tekil.webhook_endpoint e join tekil.merchant m on m.merchant_id = e.merchant_id
  left join tekil.merchant_event t on t.merchant_id = e.merchant_id and t.position = e.test_position
union all
select 'channel', c.name, jsonb_build_object('name', c.name, 'channelKind', c.kind, 'channelUrl', c.url,
           'allowPrivate', c.allow_private, 'mailFrom', c.sender, 'mailTo', c.recipients, 'channelSecret', tekil.secret_status(c.secret),
           'unsent', (select count(*) from tekil.notification n where n.channel_id = c.channel_id and n.sent_at is null),
           'lastSentAt', tekil.utc_text(c.last_sent_at), 'failingSince', tekil.utc_text(c.failing_since), 'lastError', c.last_error,
           'connection', case when c.test_requested_at is not null then coalesce(c.test_result, 'waiting') end,
           'connectionDetail', c.test_detail, 'connectionTestedAt', tekil.utc_text(c.test_requested_at))
  from tekil.notification_channel c
union all
select 'operator', o.login, jsonb_build_object('operatorId', o.operator_id, 'login', o.login, 'role', o.role,
           'disabled', o.disabled, 'external', o.external, 'hasLogin', b.operator_id is not null,
           'createdAt', tekil.utc_text(o.created_at))
  from tekil.operator o left join tekil.bound_operator b on b.operator_id = o.operator_id
 where not exists (select from tekil.operator n where n.login = o.login and n.operator_id > o.operator_id)
union all
select 'limit', l.limit_id, jsonb_build_object('limitId', l.limit_id, 'measure', l.measure, 'kind', l.kind, 'role', l.role,
           'currency', l.currency, 'value', l.value, 'unit', m.unit, 'mayBeNone', m.may_be_none, 'atLeast', m.at_least,
           'atMost', m.at_most)
  from tekil.action_limit l join tekil.limit_measure m on m.measure = l.measure;

-- What an approver needs besides the changed settings: the account's holder or the operator's role, and warnings.
-- `details` has full customer names, so it stays out of the audit log and is hidden from roles that see them masked.
-- `version` changes whenever the key, secret or password that the change replaces does, which makes an older request stale.
create or replace function tekil.setup_context(object_kind text, change text, fields jsonb, known jsonb, account tekil.account,
    out details jsonb, out warnings jsonb, out version bigint)
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    role text := coalesce(fields ->> 'role', known ->> 'role');
    shown jsonb;
begin
    if object_kind = 'merchant' and change <> 'revoke_grant' then
        select * into account from tekil.account a
         where a.account_id = coalesce(fields ->> 'accountId', fields ->> 'defaultAccountId')::bigint;
    end if;
    shown := case when account.account_id is not null
                      then jsonb_build_object('owner', account.owner_name, 'accountKind', account.kind, 'currency', account.currency)
                  when change = 'reset_password' then jsonb_build_object('role', role) end;
    details := case when shown is not null then jsonb_build_object(
        'before', case object_kind when 'merchant' then '{}' else shown end,
        'after', shown || case object_kind when 'account' then fields else '{}' end) end;
    if change = 'erase_customer' then
        details := jsonb_build_object('before', fields, 'after', '{"customerId":null}'::jsonb);
    end if;
    warnings := to_jsonb(array_remove(array[
        case when tekil.unknown_payment_methods(fields ->> 'paymentMethods') is not null then 'unknown_payment_method' end,
        case when change = 'erase_customer' then
            (select 'wallet_has_balance' from tekil.customer_data((known ->> 'merchantId')::bigint, fields ->> 'customerId') d
               join tekil.account_balance b on b.account_id = any (d.wallets) and b.available_minor <> 0 limit 1) end,
        case when object_kind = 'operator' and change <> 'adopt' then
            case role when 'finance' then 'requester_knows_approver_password' else 'requester_knows_password' end end,
        case when change = 'close' and account.collection_of is not null then 'closes_collection_account'
             when object_kind = 'merchant' then case (tekil.grant_conflict((known ->> 'merchantId')::bigint, account.account_id)).kind
                 when 'foreign' then 'other_merchants_account' when 'shared' then 'shared_account' end end] || array(
         select distinct
                case when tekil.provider_is_shared(v.provider_id) then 'ends_shared_use'
                     when exists (select from tekil.merchant m where m.merchant_id is distinct from (known ->> 'merchantId')::bigint
                                     and tekil.may_use_provider(m.merchant_id, v.provider_id)) then 'other_merchants_provider' end
           from tekil.provider v
          where object_kind = 'merchant' and v.kind <> 'internal' and (known -> 'providers' ? v.name) is not true
            and v.name in (case change when 'grant_provider' then fields ->> 'grantedProvider' end, fields ->> 'provider', fields ->> 'fallbackProvider')
            and exists (select from tekil.merchant m where m.merchant_id is distinct from (known ->> 'merchantId')::bigint)
          order by 1), null));
    version := coalesce((extract(epoch from case change
        when 'rotate_key' then (select m.api_key_set_at from tekil.merchant m where m.merchant_id = (known ->> 'merchantId')::bigint)
        when 'rotate_read_key' then (known ->> 'readKeyCreatedAt')::timestamptz
        when 'set' then (select max(c.set_at) from tekil.provider_credential c
                          where c.provider_id = (known ->> 'providerId')::bigint and fields ? c.name)
        when 'rotate_secret' then (known ->> 'secretCreatedAt')::timestamptz
        when 'reset_password' then (select o.password_reset_at from tekil.operator o where o.operator_id = (known ->> 'operatorId')::bigint)
        end) * 1000000)::bigint, 0);
end
$$;

-- How setup lists show a stored secret: active, unreadable (its key is neither the published one nor a running engine's), or null.
create or replace function tekil.secret_status(secret bytea) returns text
    language sql stable strict
    set search_path = pg_catalog
as $$
    select case when tekil.sealed_for(secret) <> (select k.public_key from tekil.secrets_key k)
                 and not exists (select from tekil.engine_instance i
                                  where i.ended_at is null and i.heartbeat_at > statement_timestamp() - interval '10 seconds'
                                    and tekil.secret_key_id(secret) = any (i.secrets_keys))
                then 'unreadable' else 'active' end
$$;
