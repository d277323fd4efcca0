-- needs: console/version bulk/payment_request
-- The requests about each payment, including bulk requests.
create view console.payment_request as
select q.operation_id, q.request_id, q.is_open from tekil.payment_request q;
grant select on console.payment_request to tekil_support, tekil_auditor, tekil_admin;
