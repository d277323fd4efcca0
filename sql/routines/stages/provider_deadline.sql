-- A provider's RFC 3339 time, at most a year ahead. If it is missing or unreadable, `otherwise`.
create or replace function tekil.provider_deadline(given text, otherwise timestamptz) returns timestamptz
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    return case when given ~* '^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(?:\.\d+)?(?:Z|[+-]\d\d:\d\d)$'
                then least(given::timestamptz, clock_timestamp() + interval '1 year') else otherwise end;
exception when data_exception then
    return otherwise;
end
$$;
revoke all on function tekil.provider_deadline from public;
grant execute on function tekil.provider_deadline to tekil_engine;
