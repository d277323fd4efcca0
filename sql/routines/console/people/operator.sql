-- needs: console/version people/bound_operator
-- The operators. has_login: the operator is bound to a login.
create view console.operator as
select o.operator_id, o.login, o.role, o.disabled, b.operator_id is not null as has_login, o.version,
       (extract(epoch from o.created_at) * 1000000)::bigint as created_us
  from tekil.operator o left join tekil.bound_operator b on b.operator_id = o.operator_id;
grant select on console.operator to tekil_support, tekil_auditor, tekil_admin;
