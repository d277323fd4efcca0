-- needs: console/reconciliation/banking_day settlement/payouts/awaited_payout console/reconciliation/due_day
-- The payouts of which nothing has arrived, each with its last day, and the time from which an open case stands for it.
create or replace view tekil.missing_payout as
select o.payout_id, o.provider_id, coalesce(o.names[1], o.merchant_no) as reference, o.amount_minor, o.currency, o.pays_on,
       console.due_day(console.banking_day(o.pays_on), 3) as due_on,
       (select min(c.opened_at) from tekil.reconciliation_case c
         where c.kind = 'payout_not_arrived' and c.subject = o.payout_id and c.state = 'open') as case_opened_at
  from tekil.awaited_payout o
 where not o.is_rest
   and (select x.written_off_minor = 0 from tekil.payout x where x.payout_id = o.payout_id)
   and (select f.consequences <> 'held' from tekil.settlement_file f where f.file_id = o.file_id);
