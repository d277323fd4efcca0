-- needs: compact/balance_reservation
-- The active reservations, without a scan of the table. Those of Processing payments are not indexed, and are found through
-- their records, so read this once for many accounts.
create or replace view tekil.active_reservation as
select b.operation_id, b.account_id, b.amount_minor from tekil.stored_reservation b where b.is_indexed and b.status = 'Active'
union all
select b.operation_id, b.account_id, b.amount_minor
  from tekil.idempotency_record r
 cross join lateral (select * from tekil.balance_reservation x where x.operation_id = r.operation_id offset 0) b
 where r.status = 'Processing' and not b.is_indexed and b.status = 'Active';
grant select on tekil.active_reservation to tekil_engine;
