-- needs: people/bound_operator
-- The operator of this session; SET ROLE changes nothing. All null: not an operator.
create or replace function tekil.caller() returns tekil.operator
    language sql stable
    set search_path = pg_catalog
as $$
    select o from tekil.operator o
     where o.operator_id = (select b.operator_id from tekil.bound_operator b where b.login = session_user)
$$;
revoke all on function tekil.caller() from public;
