-- needs: console/people/reads_customers
-- Notes on the desk, masked for support.
create view console.note as
select n.note_id, n.kind, n.object_id, case when console.reads_customers() then n.note end as note, o.login as written_by,
       (extract(epoch from n.at) * 1000000)::bigint as at_us, n.at
  from tekil.desk_note n join tekil.operator o on o.operator_id = n.operator_id;
grant select on console.note to tekil_support, tekil_auditor, tekil_admin;
