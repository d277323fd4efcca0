-- needs: people/bound_operator
-- Replaces the password of an operator's login. A reset also ends the login's connections, where PostgreSQL allows that.
-- Outcomes: done | login_unbound | not_allowed (an external login) | change_invalid | needs_superuser.
create or replace function tekil.set_password(operator_id bigint, verifier text, is_reset boolean) returns text
    language plpgsql security definer
    set search_path = pg_catalog
as $$
declare
    known tekil.operator;
begin
    select o.* into known from tekil.operator o join tekil.bound_operator b on b.operator_id = o.operator_id
     where o.operator_id = set_password.operator_id;
    if not found then
        return 'login_unbound';
    elsif known.external then
        return 'not_allowed';
    elsif coalesce(verifier, '') !~ '^SCRAM-SHA-256\$[0-9]{4,7}:[A-Za-z0-9+/]{22}==\$[A-Za-z0-9+/]{43}=:[A-Za-z0-9+/]{43}=$' then
        return 'change_invalid';
    end if;
    execute format('alter role %I password %L', known.login, verifier);
    begin
        -- Ending a session needs its login's privileges. From 16 on, a creator gets ADMIN on a login but not those.
        if is_reset and not pg_has_role(known.login_oid, 'usage') then
            execute format('grant %I to tekil_login_maker', known.login);
        end if;
        perform pg_terminate_backend(a.pid) from pg_stat_activity a where is_reset and a.usesysid = known.login_oid;
    exception when insufficient_privilege then null;
    end;
    return 'done';
exception when insufficient_privilege then
    return 'needs_superuser';
end
$$;
alter function tekil.set_password(bigint, text, boolean) owner to tekil_login_maker;
revoke all on function tekil.set_password(bigint, text, boolean) from public;
grant execute on function tekil.set_password(bigint, text, boolean) to tekil_owner;
