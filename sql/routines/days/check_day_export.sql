-- Returns the closed day of an export, or raises an error that says why there is no such export.
create or replace function tekil.check_day_export(of_day date, report text) returns tekil.closed_day
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    closed constant tekil.closed_day := (select d from tekil.closed_day d where d.day = of_day);
begin
    if closed.day is null then
        raise exception 'day % is not closed', to_char(of_day, 'YYYY-MM-DD') using errcode = '22023';
    elsif (report in ('trial-balance', 'journal', 'detailed-journal', 'hledger')) is not true then
        raise exception 'no export is named "%"', report using errcode = '22023';
    end if;
    return closed;
end
$$;
revoke all on function tekil.check_day_export(date, text) from public;
