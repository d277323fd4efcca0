-- The day itself if banks are open on it, even for half of it; otherwise the next such day.
create function console.banking_day(from_day date) returns date
    language plpgsql stable strict security definer
    set search_path = pg_catalog
as $$
begin
    while extract(isodow from from_day) > 5 or exists (select from tekil.holiday h where h.day = from_day and not h.is_half) loop
        from_day := from_day + 1;
    end loop;
    return from_day;
end
$$;
revoke all on function console.banking_day(date) from public;
grant execute on function console.banking_day(date) to tekil_support, tekil_auditor, tekil_admin;
