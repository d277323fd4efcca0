-- Changes of providers, and which merchants may use them.

-- Checks a change of a provider against its rows. `after` holds the settings that the change sets.
create or replace function tekil.provider_change(change text, fields jsonb, known jsonb, out problem jsonb, out before jsonb,
    out after jsonb)
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    merged jsonb := coalesce(known, '{}') || fields;
    kind tekil.provider_kind := (select k from tekil.provider_kind k where k.kind = coalesce(merged ->> 'providerKind', 'generic'));
    foreign_field text;
begin
    -- A kind with an adapter of its own implies its capability, and none of them guarantees that "not found" is final.
    select min(f.key) into foreign_field from jsonb_each(fields) f
     where case when kind.kind = 'internal' and change = 'add' and f.key in ('timeoutMs', 'keyWindowMs', 'inquiryGraceMs') then false
                when kind.kind = 'internal' and f.key <> 'capability' then f.key not in ('providerKind', 'disabled') and f.value not in ('null', 'false', '[]')
                when f.key = 'capability' then f.value #>> '{}' <> kind.capability
                when f.key in ('fetchFrom', 'fetchEveryMs') then kind.kind not in ('stripe', 'iyzico')
                when f.key = 'features' then kind.kind <> 'generic' and f.value <> 'null'
                when f.key = 'protocol' then kind.kind <> 'generic'
                when f.key = 'paymentMethods' then kind.kind <> 'stripe' and f.value <> 'null'
                when f.key = 'notFoundFinal' then kind.kind <> 'generic' and f.value = 'true' end;
    if change = 'add' and kind.kind <> 'internal' then
        fields := jsonb_strip_nulls(jsonb_build_object('url', kind.default_url, 'capability', kind.capability)) || fields;
        merged := fields;
    end if;
    problem := case
        when foreign_field = 'capability'
            then tekil.setup_problem(foreign_field, 'not_for_kind') || jsonb_build_object('implied', kind.capability)
        when foreign_field is not null then tekil.setup_problem(foreign_field, 'not_for_kind')
        when kind.kind = 'internal' and change in ('test', 'rotate_secret') then tekil.setup_problem('name', 'not_for_kind')
        when change in ('fetch', 'refetch') and known ->> 'fetchFrom' is null
            then tekil.setup_problem('name', case when kind.kind in ('stripe', 'iyzico') then 'fetch_off' else 'not_for_kind' end)
        when (fields ->> 'from')::date < (known ->> 'fetchFrom')::date then tekil.setup_problem('from', 'fetch_period')
        when (fields ->> 'to')::date < (fields ->> 'from')::date then tekil.setup_problem('to', 'fetch_period')
        when kind.kind <> 'internal' and merged ->> 'url' is null then tekil.setup_problem('url', 'required')
        when kind.kind <> 'internal' and merged ->> 'capability' is null then tekil.setup_problem('capability', 'required')
        when kind.needs_secret and change in ('add', 'set') and merged ->> 'apiSecret' is null then tekil.setup_problem('apiSecret', 'required')
        when (merged ->> 'cutOff' is null) <> (merged ->> 'zone' is null)
            then tekil.setup_problem(case when merged ->> 'zone' is null then 'zone' else 'cutOff' end, 'required')
        when (merged ->> 'feePercent' is null) <> (merged ->> 'feeFixed' is null)
            then tekil.setup_problem(case when merged ->> 'feeFixed' is null then 'feeFixed' else 'feePercent' end, 'required')
        when fields ->> 'payoutsTo' = 'merchant' and tekil.sole_merchant((known ->> 'providerId')::bigint) is null
            then tekil.setup_problem('payoutsTo', 'one_merchant')
        when fields ? 'features' and not tekil.offers_checkout(kind.kind, string_to_array(fields ->> 'features', ','))
             and exists (select from tekil.merchant m where m.fallback_provider_id = (known ->> 'providerId')::bigint)
            then tekil.setup_problem('features', 'is_fallback')
        when fields ->> 'folder' is not null and merged ->> 'profile' is null then tekil.setup_problem('profile', 'required')
        when exists (select from tekil.provider v where v.settlement_folder = fields ->> 'folder' and v.name <> known ->> 'name')
            then tekil.setup_problem('folder', 'folder') end;
    before := known || jsonb_build_object('secret', case when known ->> 'secretCreatedAt' is not null then 'active' end);
    after := case change when 'rotate_secret' then fields || '{"secret":"new"}' when 'test' then '{"test":"requested"}'
                         when 'fetch' then '{"fetch":"requested"}' else fields - 'sameAccount' end;
    -- The simulated bank has a new port after each start, which must not make a request stale.
    if known -> 'simulated' = 'true' and merged -> 'url' <> known -> 'url' then
        before := before - 'url';
        after := after || '{"simulated":false}';
    end if;
    -- The approver must see whether open payments may be re-sent to the new URL or under the new credentials.
    if change = 'set' and tekil.may_change_account(known, fields) then
        after := after || jsonb_build_object('sameAccount', coalesce(fields -> 'sameAccount', 'false'));
    end if;
end
$$;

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
        insert into tekil.provider (name, kind, base_url, can_idempotent, can_inquiry, timeout_ms, protocol)
        select provider_name, k.kind, coalesce(change ->> 'url', k.default_url), c.capability like '%idempotent%',
               c.capability like '%inquiry%', k.timeout_ms, case k.kind when 'generic' then 2 else 1 end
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
    is_new_version := action = 'set' and (tekil.may_change_account(was, change) or change ?| '{proxy,ca,proxyLogin}'
                                          or wanted -> 'protocol' is distinct from was -> 'protocol');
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
           protocol = coalesce((wanted ->> 'protocol')::smallint, v.protocol),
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
           settlement_grace = make_interval(secs => (wanted ->> 'settlementGraceMs')::bigint / 1000.0),
           settlement_zone = wanted ->> 'zone', settlement_folder = wanted ->> 'folder',
           settlement_fee_percent = (wanted ->> 'feePercent')::numeric, settlement_fee_fixed = (wanted ->> 'feeFixed')::numeric
     where v.provider_id = id;
    perform tekil.apply_owner_change(id, change) where change ?| '{feesPaidBy,payoutsTo,otherTraffic,bankText}';
    return id;
end
$$;

-- Applies the part of a provider's change that concerns fetching. A change that moves the cursor ends the running step's lease.
create or replace function tekil.apply_fetch_change(provider bigint, change jsonb) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    moment constant timestamptz := clock_timestamp();
    first_day constant date := (change ->> 'fetchFrom')::date;
begin
    if change ?| '{fetchFrom,fetchEveryMs}' then
        insert into tekil.settlement_fetch (provider_id, next_at) values (provider, moment) on conflict do nothing;
    end if;
    update tekil.settlement_fetch f
       set starts_on = first_day, next_day = null, page = '', fetched_through = null, refetch_from = null, refetch_to = null,
           lease = null, leased_until = null, failing_since = null
     where f.provider_id = provider and change ? 'fetchFrom' and f.starts_on is distinct from first_day;
    update tekil.settlement_fetch f
       set refetch_from = least(f.refetch_from, (change ->> 'from')::date), refetch_to = greatest(f.refetch_to, (change ->> 'to')::date),
           page = '', lease = null, leased_until = null
     where f.provider_id = provider and change ->> 'change' = 'refetch';
    -- Any change may be the repair of a failing fetch.
    update tekil.settlement_fetch f
       set every = coalesce(interval '1 millisecond' * (change ->> 'fetchEveryMs')::bigint, f.every), next_at = least(f.next_at, moment)
     where f.provider_id = provider
       and (change ?| '{fetchFrom,fetchEveryMs}' or change ->> 'change' in ('fetch', 'refetch') or f.failing_since is not null);
end
$$;

-- Sets who owns a provider's fees, payouts and other traffic, and the text of its deposits. Earlier postings stay as they are.
create or replace function tekil.apply_owner_change(provider bigint, change jsonb) returns void
    language sql
    set search_path = pg_catalog
as $$
    update tekil.provider v
       set merchant_pays_fees = coalesce(change ->> 'feesPaidBy' = 'merchant', v.merchant_pays_fees),
           expects_other_traffic = coalesce(change ->> 'otherTraffic' = 'expected', v.expects_other_traffic),
           bank_text = case when change ? 'bankText' then change ->> 'bankText' else v.bank_text end,
           payout_merchant_id = case change ->> 'payoutsTo' when 'merchant' then tekil.sole_merchant(provider) when 'operator' then null
                                     else v.payout_merchant_id end
     where v.provider_id = provider;
    -- Without a grant, a merchant that is added later could use it too.
    insert into tekil.merchant_provider (provider_id, merchant_id)
    select provider, tekil.sole_merchant(provider) where change ->> 'payoutsTo' = 'merchant' and tekil.provider_is_shared(provider);
    select tekil.queue_merchant_payouts(provider, null) where change ->> 'payoutsTo' = 'merchant';
    select tekil.adopt_other_traffic(provider) where change ->> 'otherTraffic' = 'expected';
$$;

-- Whether a change of a provider's settings may lead to another account at the provider.
create or replace function tekil.may_change_account(known jsonb, change jsonb) returns boolean
    language sql immutable
    set search_path = pg_catalog
as $$
    select exists (select from unnest('{url,capability,apiSecret,clientCertificate}'::text[]) f where change -> f <> known -> f)
$$;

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
grant execute on function tekil.may_use_provider(bigint, bigint) to tekil_engine;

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
grant execute on function tekil.provider_is_shared(bigint) to tekil_engine;

-- The only merchant that may use a provider, or null.
create or replace function tekil.sole_merchant(provider bigint) returns bigint
    language sql stable
    set search_path = pg_catalog
as $$
    select min(u.merchant_id) from (select m.merchant_id from tekil.merchant m where tekil.may_use_provider(m.merchant_id, provider) limit 2) u
    having count(*) = 1
$$;

-- Whether a provider of this kind, with these features, has a hosted payment page.
create or replace function tekil.offers_checkout(kind text, features text[]) returns boolean
    language sql immutable
    set search_path = pg_catalog
as $$
    select kind in ('stripe', 'iyzico') or kind = 'generic' and ('checkout' = any (features)) is true
$$;

-- The names in a list of payment methods that the pinned version of Stripe's API lacks; null if there are none. They
-- get a warning, not a refusal, because Stripe adds methods. The source is allowed_payment_method_types of a session.
create or replace function tekil.unknown_payment_methods(methods text) returns text
    language sql immutable parallel safe
    set search_path = pg_catalog
as $$
    select string_agg(m.name, ', ' order by m.place)
      from unnest(string_to_array(methods, ',')) with ordinality m (name, place)
     where m.name <> all (string_to_array(
        'acss_debit affirm afterpay_clearpay alipay alma amazon_pay au_becs_debit bacs_debit bancontact billie '
        'bizum blik boleto card cashapp crypto customer_balance eps fpx giropay grabpay ideal kakao_pay klarna '
        'konbini kr_card link mb_way mobilepay multibanco naver_pay nz_bank_account oxxo p24 pay_by_bank payco '
        'paynow paypal paypay payto pix promptpay revolut_pay samsung_pay satispay scalapay sepa_debit sequra '
        'sofort sunbit swish twint upi us_bank_account wechat_pay wero zip', ' '))
$$;
