-- Whether a person of this role works on the desk.
create or replace function tekil.works_on_desk(role text) returns boolean
    language plpgsql immutable -- keeps its plan between calls, which bulk actions make by the thousand
    set search_path = pg_catalog
as $$
begin
    return coalesce(role in ('operations', 'finance'), false);
end
$$;
revoke all on function tekil.works_on_desk(text) from public;
