-- needs: console/people/reads_customers
-- What was attached, without its content: that is console.evidence(sha256). Its name is masked for support.
create view console.evidence_file as
select f.sha256, case when console.reads_customers() then f.name end as name, f.media_type, length(f.content) as bytes,
       o.login as attached_by, (extract(epoch from f.at) * 1000000)::bigint as at_us
  from tekil.evidence_file f join tekil.operator o on o.operator_id = f.attached_by;
grant select on console.evidence_file to tekil_support, tekil_auditor, tekil_admin;
