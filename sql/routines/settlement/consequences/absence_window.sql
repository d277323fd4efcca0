-- When the Completed payments were created that a file can lack. Null if the file covers no period.
create or replace function tekil.absence_window(file_id bigint) returns tstzrange
    language sql stable
    set search_path = pg_catalog
as $$
    select tstzrange(f.covers_from - v.settlement_grace - interval '2 days', f.covers_to + v.settlement_grace, '()')
      from tekil.settlement_file f join tekil.provider v on v.provider_id = f.provider_id
     where f.file_id = absence_window.file_id and f.covers_to is not null
$$;
revoke all on function tekil.absence_window from public;
grant execute on function tekil.absence_window to tekil_engine;
