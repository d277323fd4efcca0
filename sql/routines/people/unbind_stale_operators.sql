-- Frees every stored oid that no longer belongs to its operator's login, so that the oid's new holder can be bound.
create or replace function tekil.unbind_stale_operators() returns void
    language sql
    set search_path = pg_catalog
as $$
    update tekil.operator o set login_oid = (4294967295 - o.operator_id)::oid
     where not exists (select from pg_roles r where r.oid = o.login_oid and r.rolname = o.login)
$$;
revoke all on function tekil.unbind_stale_operators() from public;
grant execute on function tekil.unbind_stale_operators() to tekil_login_maker;
