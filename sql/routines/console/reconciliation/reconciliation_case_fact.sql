-- needs: console/people/reads_customers
-- Every truth that was told for a case, by (at, truth); what the provider said is masked for support.
create view console.reconciliation_case_fact as
select f.case_id, f.kind, f.truth,
       case when console.reads_customers() then f.facts
            else f.facts - 'answer' - 'providerReference' - 'merchantReference' - 'operationReference' end
           || case when not f.is_voided then '{}' when f.facts ? 'answer' then '{"dismissed": true}' else '{"voided": true}' end::jsonb as facts,
       (extract(epoch from f.at) * 1000000)::bigint as at_us
  from tekil.reconciliation_case_fact f;
grant select on console.reconciliation_case_fact to tekil_support, tekil_auditor, tekil_admin;
