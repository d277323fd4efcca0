-- needs: days/account_class
-- Ledger entries with their posting kind and account code. Both are looked up by key, so that a period costs only its own entries.
create or replace view tekil.coded_entry as
select e.transaction_id, e.line, e.account_id, e.amount_minor, e.currency, e.posted_at, t.kind, t.operation_id,
       concat_ws('-', coalesce(c.code, '9999'), a.provider_id) as account_code
  from tekil.ledger_entry e
 cross join lateral (select x.kind, x.operation_id from tekil.ledger_transaction x where x.transaction_id = e.transaction_id offset 0) t
 cross join lateral (select x.kind, x.purpose, x.provider_id from tekil.account x where x.account_id = e.account_id offset 0) a
  left join tekil.account_class c on (c.kind, c.purpose) = (a.kind, a.purpose);
revoke all on tekil.coded_entry from public;
