-- needs: console/version people/bound_operator
-- The kinds of acts that need two people, and whether this person may ask for them or decide them.
create view console.action_kind as
select k.kind, k.object, k.moves_money, k.needs_evidence, k.enabled, k.meaning,
       coalesce((select t.may_request from tekil.action_right t join tekil.operator o on o.role = t.role
                  where t.kind = k.kind and not o.disabled and o.operator_id = (select m.operator_id from tekil.bound_operator m where m.login = session_user)), false) as may_request,
       coalesce((select t.may_decide from tekil.action_right t join tekil.operator o on o.role = t.role
                  where t.kind = k.kind and not o.disabled and o.operator_id = (select m.operator_id from tekil.bound_operator m where m.login = session_user)), false) as may_decide
  from tekil.action_kind k;
grant select on console.action_kind to tekil_support, tekil_auditor, tekil_admin;
