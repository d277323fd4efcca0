-- needs: people/surplus_groups
-- Puts a login into the group of one role, or into none. From PostgreSQL 16 on, REVOKE silently keeps the grants of other
-- grantors, so the result is checked: a group that remains raises insufficient_privilege.
create or replace function tekil.set_login_group(login text, role text) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    old text;
begin
    for old in select tekil.surplus_groups(login, null) loop
        execute format('revoke %I from %I', old, login);
    end loop;
    if exists (select from tekil.surplus_groups(login, role)) then
        raise exception 'a group of % was granted by another role', login using errcode = 'insufficient_privilege';
    end if;
    if role is not null then
        execute format('grant %I to %I', 'tekil_' || role, login);
    end if;
end
$$;
revoke all on function tekil.set_login_group(text, text) from public;
grant execute on function tekil.set_login_group(text, text) to tekil_login_maker;
