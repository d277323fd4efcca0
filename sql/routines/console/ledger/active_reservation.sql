-- needs: console/version ledger/active_reservation
-- The fast way to an account's active reservations; console.balance_reservation has their details.
create view console.active_reservation as select r.operation_id, r.account_id from tekil.active_reservation r;
grant select on console.active_reservation to tekil_support, tekil_auditor, tekil_admin;
