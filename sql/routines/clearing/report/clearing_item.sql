-- needs: clearing/report/live_clearing_items
-- The open items that make up each clearing account's balance. An amount is positive where the provider owes it. The subject is
-- payment/ID, withdrawal/ID, line/ID, case/ID, payout/ID, file/ID or provider/ID; with the provider, currency and kind it identifies the item.
--   charge, refund, dispute   recorded, and not yet in a report        reported            in a report, and not yet in a payout
--   withdrawal                posted, or in a report, but not both
--   unmatched_line            in a report, and not in the ledger       payout              awaited at the bank
--   booking                   posted by operators, and in no report    payout_difference   received short or over, or not yet returned
--   conversion                settled in another currency              unreported_payout   paid out beyond what reports list
create or replace view tekil.clearing_item as
    select i.provider_id, i.currency, i.kind, case i.kind when 'withdrawal' then 'withdrawal/' else 'payment/' end || i.operation_id as subject,
           i.reference, i.amount_minor, i.since
      from tekil.clearing_open_item i where not exists (select from tekil.clearing_change c where c.operation_id = i.operation_id)
    union all
    select * from tekil.live_clearing_items();
revoke all on tekil.clearing_item from public;
grant select on tekil.clearing_item to tekil_engine;
