-- Lets an operator's login connect while the operator is enabled. See tekil.restrict_connections.
create or replace function tekil.admit_operator() returns trigger
    language plpgsql security definer
    set search_path = pg_catalog
as $$
begin
    if exists (select from pg_roles r where r.oid = new.login_oid and r.rolname = new.login)
       and not has_database_privilege('public', current_database(), 'connect') then
        execute format(case when new.disabled then 'revoke connect on database %I from %I' else 'grant connect on database %I to %I' end,
                       current_database(), new.login);
    end if;
    return null;
end
$$;
revoke all on function tekil.admit_operator() from public;
create or replace trigger admit_operator after insert or update of login_oid, disabled on tekil.operator
    for each row execute function tekil.admit_operator();
