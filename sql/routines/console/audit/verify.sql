-- needs: console/audit/integrity_check ledger/verify
-- The problems that one check of tekil.verify finds. Checks run one at a time, so that the console can show progress.
create function console.verify(check_name text) returns table (subject text, problem text)
    language plpgsql stable security definer
    set search_path = pg_catalog
as $$
begin
    if not exists (select from console.integrity_check c where c.name = check_name) then
        raise exception 'no integrity check is named "%"', check_name using errcode = '22023';
    end if;
    return query execute format('select * from tekil.%I()', 'verify_' || replace(check_name, ' ', '_'));
end
$$;
revoke all on function console.verify(text) from public;
grant execute on function console.verify(text) to tekil_auditor, tekil_admin;
