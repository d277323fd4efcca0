-- Entry points that only the commands of releases up to schema 128 call. The contract migration that excludes those
-- programs drops them.

-- tekild admin merchant refunds. Returns the merchant's number, or null if there is none.
create or replace function tekil.allow_refunds(merchant_name text, allowed boolean, by text) returns bigint
    language sql
    set search_path = pg_catalog
as $$
    select (tekil.change_setup_as('merchant.refunds', 'change_merchant', merchant_name, null,
                jsonb_build_object('change', 'set', 'refunds', allowed), null, by) #>> '{facts,merchantId}')::bigint
$$;

-- tekild admin provider settlement. Returns the provider's number, or null if there is none.
create or replace function tekil.set_provider_settlement(provider_name text, profile text, cut_off time, zone text,
    folder text, grace interval, fee_percent numeric, fee_fixed numeric, by text) returns bigint
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    known bigint;
begin
    perform clock_timestamp() at time zone zone; -- an unknown zone fails here
    update tekil.provider v
       set settlement_profile = profile, settlement_cut_off = cut_off, settlement_zone = zone,
           settlement_folder = folder, settlement_grace = coalesce(grace, v.settlement_grace),
           settlement_fee_percent = fee_percent, settlement_fee_fixed = fee_fixed
     where v.name = provider_name returning v.provider_id into known;
    if found then
        perform tekil.write_audit('owner', null, by, 'provider.settlement', 'provider ' || provider_name, null,
            jsonb_strip_nulls(jsonb_build_object(
                'profile', profile, 'cutOff', to_char(cut_off, 'HH24:MI'), 'zone', zone, 'folder', folder,
                'grace', grace::text, 'feePercent', fee_percent::text, 'feeFixed', fee_fixed::text)));
    end if;
    return known;
end
$$;

-- tekild admin merchant webhook. With a null `by`, the caller writes the audit row.
create or replace function tekil.set_webhook(merchant_name text, new_url text, allows_private boolean, new_secret bytea,
    overlap interval, by text) returns text
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    outcome constant text := tekil.set_webhook(merchant_name, new_url, allows_private, new_secret, overlap);
begin
    if outcome = 'done' and by is not null then
        perform tekil.write_audit('owner', null, by, 'merchant.webhook', 'merchant ' || merchant_name, null,
            jsonb_strip_nulls(jsonb_build_object(
                'url', split_part(new_url, '?', 1), 'newSecret', new_secret is not null,
                'allowPrivate', case when new_url is not null then allows_private end)));
    end if;
    return outcome;
end
$$;

-- tekild admin merchant webhook --off.
create or replace function tekil.remove_webhook(merchant_name text, by text) returns bigint
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    discarded constant bigint := tekil.remove_webhook(merchant_name);
begin
    if discarded is not null and by is not null then
        perform tekil.write_audit('owner', null, by, 'merchant.webhook_off', 'merchant ' || merchant_name, null,
                                  jsonb_build_object('discarded', discarded));
    end if;
    return discarded;
end
$$;
