-- needs: console/version people/bound_operator
-- Who works on what.
create view console.desk_item as
select t.kind, t.object_id, o.login as taken_by, t.operator_id = (select m.operator_id from tekil.bound_operator m where m.login = session_user) as is_mine,
       (extract(epoch from t.at) * 1000000)::bigint as taken_us
  from tekil.desk_take t join tekil.operator o on o.operator_id = t.operator_id;
grant select on console.desk_item to tekil_support, tekil_auditor, tekil_admin;
