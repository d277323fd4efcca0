-- needs: setup/setup_entry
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
begin
    if action = 'add' then
        insert into tekil.provider (name, base_url, can_idempotent, can_inquiry)
        values (provider_name, change ->> 'url', change ->> 'capability' like '%idempotent%', change ->> 'capability' like '%inquiry%');
    end if;
    select e.settings into strict was from tekil.setup_entry e where e.noun = 'provider' and e.id = provider_name;
    id := (was ->> 'providerId')::bigint;
    wanted := was || change;
    if action = 'rotate_secret' then
        insert into tekil.provider_secret as s (provider_id, events_secret, set_at) values (id, secret, moment)
        on conflict (provider_id) do update
           set events_secret = excluded.events_secret, set_at = moment,
               old_secret = case when overlap > '0' then s.events_secret end,
               old_expires_at = case when overlap > '0' then moment + overlap end;
        return id;
    end if;
    update tekil.provider v
       set disabled = case action when 'disable' then true when 'enable' then false else v.disabled end,
           base_url = coalesce(change ->> 'url', v.base_url),
           simulated = v.simulated and wanted -> 'url' = was -> 'url',
           -- Engines reload a provider every five seconds. The margin covers the attempts that they open until then.
           switched_until = case when change -> 'sameAccount' is distinct from 'true'
                                      and (wanted -> 'url' <> was -> 'url' or wanted -> 'capability' <> was -> 'capability')
                                 then moment + interval '20 seconds' else v.switched_until end,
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
    return id;
end
$$;
revoke all on function tekil.apply_provider_change(text, jsonb, bytea) from public;
