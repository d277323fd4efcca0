-- needs: console/people/reads_customers
-- Records of settlement files that could not be read, with why and the first of their bytes; these may name people, and are
-- masked for support.
create view console.settlement_reject as
select r.file_id, r.record_no, r.physical_line, r.why, case when console.reads_customers() then r.raw end as raw, r.reason
  from tekil.settlement_reject r;
grant select on console.settlement_reject to tekil_support, tekil_auditor, tekil_admin;
