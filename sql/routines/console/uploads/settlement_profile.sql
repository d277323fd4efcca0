-- needs: console/version
-- How sources write their settlement files, each in its latest version: those that are shipped, as an engine told, and the
-- house's own.
create view console.settlement_profile as
select p.name, p.content, p.version, case p.version when 0 then 'shipped' else 'entry' end as origin, p.state, p.problem,
       o.login as changed_by, p.at as changed_at, p.title, (extract(epoch from p.at) * 1000000)::bigint as changed_us,
       p.reason
  from tekil.settlement_profile p left join tekil.operator o on o.operator_id = p.operator_id
 where not exists (select from tekil.settlement_profile n where n.name = p.name and n.version > p.version);
grant select on console.settlement_profile to tekil_support, tekil_auditor, tekil_admin;
