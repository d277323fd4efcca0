-- needs: console/version insights/disputed_payment
-- For the filter disputed:.
create view console.disputed_payment as
select d.operation_id from tekil.disputed_payment d;
grant select on console.disputed_payment to tekil_support, tekil_auditor, tekil_admin;
