-- needs: console/version
-- Payments that are Processing or Unknown: few, and found by their own partial indexes.
create view console.open_operation as
select r.operation_id, r.status from tekil.idempotency_record r
 where r.kind = 'payment' and r.status in ('Processing', 'Unknown')
union all
select p.operation_id, p.stage from tekil.payment p where p.stage in ('Processing', 'Unknown');
grant select on console.open_operation to tekil_support, tekil_auditor, tekil_admin;
