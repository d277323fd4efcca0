-- needs: audit/write_audit
-- Sets the time zone of the open days. False if it is no IANA name; PostgreSQL would read an abbreviation as a fixed offset.
create or replace function tekil.set_ledger_zone(zone text, made_by text) returns boolean
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    previous text;
begin
    if not exists (select from pg_timezone_names n where n.name = zone and (n.name = 'UTC' or n.name ~ '^[A-Z][A-Za-z]+/')) then
        return false;
    end if;
    select c.time_zone into previous from tekil.ledger_calendar c where c.only_row for no key update;
    if previous <> zone then
        update tekil.ledger_calendar c set time_zone = zone where c.only_row;
        perform tekil.write_audit('owner', null, made_by, 'day.set_zone', zone, null, jsonb_build_object('before', previous, 'after', zone));
    end if;
    return true;
end
$$;
revoke all on function tekil.set_ledger_zone(text, text) from public;
