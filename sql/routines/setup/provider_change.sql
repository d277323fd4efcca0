-- needs: setup/offers_checkout setup/sole_merchant setup/setup_problem setup/may_change_account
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
     where case when kind.kind = 'internal' then f.key not in ('providerKind', 'disabled') and f.value not in ('null', 'false', '[]')
                when f.key = 'capability' then f.value #>> '{}' <> kind.capability
                when f.key in ('fetchFrom', 'fetchEveryMs') then kind.kind not in ('stripe', 'iyzico')
                when f.key = 'features' then kind.kind <> 'generic' and f.value <> 'null'
                when f.key = 'paymentMethods' then kind.kind <> 'stripe' and f.value <> 'null'
                when f.key = 'notFoundFinal' then kind.kind <> 'generic' and f.value = 'true' end;
    if change = 'add' and kind.kind <> 'internal' then
        fields := jsonb_strip_nulls(jsonb_build_object('url', kind.default_url, 'capability', kind.capability)) || fields;
        merged := fields;
    end if;
    problem := case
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
revoke all on function tekil.provider_change(text, jsonb, jsonb) from public;
