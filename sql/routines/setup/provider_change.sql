-- needs: setup/setup_problem
-- Checks a change of a provider against its rows. `after` holds the settings that the change sets.
create or replace function tekil.provider_change(change text, fields jsonb, known jsonb, out problem jsonb, out before jsonb,
    out after jsonb)
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    merged jsonb := coalesce(known, '{}') || fields;
begin
    problem := case
        when (merged ->> 'cutOff' is null) <> (merged ->> 'zone' is null)
            then tekil.setup_problem(case when merged ->> 'zone' is null then 'zone' else 'cutOff' end, 'required')
        when (merged ->> 'feePercent' is null) <> (merged ->> 'feeFixed' is null)
            then tekil.setup_problem(case when merged ->> 'feeFixed' is null then 'feeFixed' else 'feePercent' end, 'required')
        when fields ->> 'folder' is not null and merged ->> 'profile' is null then tekil.setup_problem('profile', 'required')
        when exists (select from tekil.provider v where v.settlement_folder = fields ->> 'folder' and v.name <> known ->> 'name')
            then tekil.setup_problem('folder', 'folder') end;
    before := known || jsonb_build_object('secret', case when known ->> 'secretCreatedAt' is not null then 'active' end);
    after := case change when 'rotate_secret' then fields || '{"secret":"new"}' else fields - 'sameAccount' end;
    -- The simulated bank has a new port after each start, which must not make a request stale.
    if known -> 'simulated' = 'true' and merged -> 'url' <> known -> 'url' then
        before := before - 'url';
        after := after || '{"simulated":false}';
    end if;
    -- The approver must see whether open payments may be re-sent to the new URL.
    if change = 'set' and (merged -> 'url' <> known -> 'url' or merged -> 'capability' <> known -> 'capability') then
        after := after || jsonb_build_object('sameAccount', coalesce(fields -> 'sameAccount', 'false'));
    end if;
end
$$;
revoke all on function tekil.provider_change(text, jsonb, jsonb) from public;
