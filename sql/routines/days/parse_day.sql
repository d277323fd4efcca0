-- The day that a text names as YYYY-MM-DD, or null.
create or replace function tekil.parse_day(given text) returns date
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    return case when given ~ '^2[0-9]{3}-[0-9]{2}-[0-9]{2}$' then given::date end;
exception when datetime_field_overflow then
    return null;
end
$$;
revoke all on function tekil.parse_day(text) from public;
