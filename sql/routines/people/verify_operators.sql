-- needs: people/surplus_groups
-- Each operator's login exists, is bound, and has exactly the operator's group. A row names a problem and its remedy.
create or replace function tekil.verify_operators() returns table (subject text, problem text)
    language sql stable security definer
    set search_path = pg_catalog
as $$
    select 'operator ' || o.login, p.problem
      from tekil.operator o
      left join pg_roles r on r.rolname = o.login
     cross join lateral (select string_agg(g, ', ' order by g) as names
                           from tekil.surplus_groups(o.login, case when not o.disabled then o.role end) g) surplus
     cross join lateral (select case
         when o.disabled then case when surplus.names is not null
             then 'is disabled, but its login is still in ' || surplus.names || '; run tekild admin operator disable' end
         when r.oid is null then 'has no login; run tekild server restored, or disable the operator'
         when r.oid <> o.login_oid then 'is not bound to its login; run tekild server restored'
         when not pg_has_role(r.oid, 'tekil_' || o.role, 'member')
             then 'is not in tekil_' || o.role || '; run tekild admin operator role'
         when surplus.names is not null
             then 'has the role ' || o.role || ', but is also in ' || surplus.names || '; run tekild admin operator role'
         end as problem) p
     where p.problem is not null
       and o.operator_id = (select max(n.operator_id) from tekil.operator n where n.login = o.login)
$$;
revoke all on function tekil.verify_operators() from public;
grant execute on function tekil.verify_operators() to tekil_engine;
