-- needs: audit/write_audit
-- Says how a provider's files are read, when its day begins and where they are put; told in the audit log. Null: there is no
-- such provider.
create or replace function tekil.set_provider_settlement(provider_name text, profile text, cut_off time, zone text, folder text,
                                                         grace interval, fee_percent numeric, fee_fixed numeric, by text)
    returns bigint
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    known bigint;
begin
    perform clock_timestamp() at time zone zone; -- an unknown zone fails here
    if exists (select from tekil.provider v where v.name = provider_name and v.kind = 'internal') then
        raise exception 'an internal provider has no settlement' using errcode = 'P0001';
    end if;
    update tekil.provider v
       set settlement_profile = profile, settlement_cut_off = cut_off, settlement_zone = zone, settlement_folder = folder,
           settlement_grace = coalesce(grace, v.settlement_grace), settlement_fee_percent = fee_percent,
           settlement_fee_fixed = fee_fixed
     where v.name = provider_name returning v.provider_id into known;
    if known is not null then
        perform tekil.write_audit('owner', null, by, 'provider.settlement', 'provider ' || provider_name, null,
                    jsonb_strip_nulls(jsonb_build_object('profile', profile, 'cutOff', to_char(cut_off, 'HH24:MI'),
                        'zone', zone, 'folder', folder, 'grace', grace::text, 'feePercent', fee_percent::text, 'feeFixed', fee_fixed::text)));
    end if;
    return known;
end
$$;
revoke all on function tekil.set_provider_settlement(text, text, time, text, text, interval, numeric, numeric, text) from public;
