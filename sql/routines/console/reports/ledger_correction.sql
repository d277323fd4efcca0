-- needs: console/reports/posted_correction
-- The refunds and write-offs of console.posted_correction. Older consoles count every other kind as a refund.
create view console.ledger_correction as
select c.transaction_id, c.kind, c.posted_at, c.posted_us, c.operation_id, c.invoice_id, c.case_id, c.currency, c.exponent,
       c.amount_minor, c.request_id, c.reason_code, c.requested_by, c.approved_by
  from console.posted_correction c where c.kind in ('reversal', 'refund_failure', 'write_off');
grant select on console.ledger_correction to tekil_support, tekil_auditor, tekil_admin;
