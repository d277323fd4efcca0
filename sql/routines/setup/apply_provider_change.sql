-- needs: setup/apply_owner_change setup/setup_entry setup/may_change_account setup/credentials_of setup/apply_fetch_change
-- Applies a change that tekil.preview_setup has accepted. Returns the provider's number.
create or replace function tekil.apply_provider_change(provider_name text, change jsonb, secret bytea) returns bigint
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    action text := change ->> 'change';
    moment timestamptz := clock_timestamp();
    overlap interval := interval '1 millisecond' * (change ->> 'overlapMs')::bigint;
    was jsonb;
    wanted jsonb;
    id bigint;
    is_new_version boolean;
    is_new_account boolean;
begin
    if action = 'add' then
        insert into tekil.provider (name, kind, base_url, can_idempotent, can_inquiry, timeout_ms)
        select provider_name, k.kind, coalesce(change ->> 'url', k.default_url), c.capability like '%idempotent%',
               c.capability like '%inquiry%', k.timeout_ms
          from tekil.provider_kind k cross join lateral (select coalesce(k.capability, change ->> 'capability') as capability) c
         where k.kind = coalesce(change ->> 'providerKind', 'generic');
    end if;
    select e.settings into strict was from tekil.setup_entry e where e.noun = 'provider' and e.id = provider_name;
    id := (was ->> 'providerId')::bigint;
    wanted := was || change;
    perform tekil.apply_fetch_change(id, change);
    if action in ('fetch', 'refetch') then
        return id;
    elsif action = 'rotate_secret' then
        insert into tekil.provider_secret as s (provider_id, events_secret, set_at) values (id, secret, moment)
        on conflict (provider_id) do update
           set events_secret = excluded.events_secret, set_at = moment,
               old_secret = case when overlap > '0' then s.events_secret end,
               old_expires_at = case when overlap > '0' then moment + overlap end;
        return id;
    elsif action = 'test' then
        insert into tekil.provider_test (provider_id, requested_at) values (id, moment)
        on conflict (provider_id) do update set requested_at = moment, started_at = null, result = null, detail = null;
        return id;
    end if;
    is_new_account := action = 'set' and tekil.may_change_account(was, change) and change -> 'sameAccount' is distinct from 'true';
    is_new_version := action = 'set' and (tekil.may_change_account(was, change) or change ?| '{proxy,ca,proxyLogin}');
    delete from tekil.provider_test t where t.provider_id = id and is_new_version;
    delete from tekil.provider_credential c where c.provider_id = id and change ? c.name;
    insert into tekil.provider_credential (provider_id, name, value, set_at) select id, c.name, c.value, moment from tekil.credentials_of(secret) c;
    update tekil.provider v
       set disabled = case action when 'disable' then true when 'enable' then false else v.disabled end,
           base_url = coalesce(change ->> 'url', v.base_url),
           simulated = v.simulated and wanted -> 'url' = was -> 'url',
           version = v.version + is_new_version::int,
           account_version = case when is_new_account then v.version + 1 else v.account_version end,
           switched_until = case when is_new_account then moment else v.switched_until end,
           features = array(select distinct f from string_to_table(wanted ->> 'features', ',') f order by f),
           payment_methods = wanted ->> 'paymentMethods',
           public_url = rtrim(wanted ->> 'publicUrl', '/'),
           proxy_url = wanted ->> 'proxy', rate_per_second = (wanted ->> 'rate')::int, rate_per_minute = (wanted ->> 'ratePerMinute')::int,
           can_idempotent = wanted ->> 'capability' like '%idempotent%', can_inquiry = wanted ->> 'capability' like '%inquiry%',
           timeout_ms = (wanted ->> 'timeoutMs')::int,
           key_window = make_interval(secs => (wanted ->> 'keyWindowMs')::bigint / 1000.0),
           inquiry_grace = make_interval(secs => (wanted ->> 'inquiryGraceMs')::bigint / 1000.0),
           not_found_final = (wanted ->> 'notFoundFinal')::boolean, max_concurrency = (wanted ->> 'maxConcurrency')::int,
           definite_refusals = array(select s::int from jsonb_array_elements_text(wanted -> 'definiteRefusals') s),
           settlement_profile = wanted ->> 'profile', settlement_cut_off = (wanted ->> 'cutOff')::time,
           settlement_zone = wanted ->> 'zone', settlement_folder = wanted ->> 'folder',
           settlement_fee_percent = (wanted ->> 'feePercent')::numeric, settlement_fee_fixed = (wanted ->> 'feeFixed')::numeric
     where v.provider_id = id;
    perform tekil.apply_owner_change(id, change) where change ?| '{feesPaidBy,payoutsTo,otherTraffic}';
    return id;
end
$$;
revoke all on function tekil.apply_provider_change(text, jsonb, bytea) from public;
