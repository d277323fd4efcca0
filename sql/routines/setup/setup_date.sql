-- The day that a setup field names as YYYY-MM-DD. Null unless it lies between 2000 and today in Istanbul, the easternmost zone
-- of a provider that Tekil fetches from.
create or replace function tekil.setup_date(given text) returns date
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    if given !~ '^20[0-9]{2}-[0-9]{2}-[0-9]{2}$' then
        return null;
    end if;
    return case when given::date <= (statement_timestamp() at time zone 'Europe/Istanbul')::date then given::date end;
exception when datetime_field_overflow then
    return null;
end
$$;
revoke all on function tekil.setup_date(text) from public;
