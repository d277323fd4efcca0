-- needs: console/records/operation_attempt
-- The rows of console.operation_attempt that are not a refund's.
create view console.provider_attempt as
select a.* from console.operation_attempt a where not exists (select from tekil.refund f where f.refund_id = a.operation_id);
grant select on console.provider_attempt to tekil_support, tekil_auditor, tekil_admin;
