-- needs: console/version
-- The bare entries of accounts by (account_id, posted_at, transaction_id, line): one table and its index, so that a page
-- and a sum over many of them cost no more than the entries themselves.
create view console.account_entry as
select e.account_id, e.posted_at, e.transaction_id, e.line, e.amount_minor,
       (extract(epoch from e.posted_at) * 1000000)::bigint as posted_us
  from tekil.ledger_entry e;
grant select on console.account_entry to tekil_support, tekil_auditor, tekil_admin;
