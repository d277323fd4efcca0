-- Trigger that makes a table append-only.
create or replace function tekil.refuse_change() returns trigger
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    raise exception '% is append-only: % is refused', tg_table_name, tg_op using errcode = 'P0001';
end
$$;
revoke all on function tekil.refuse_change() from public;
