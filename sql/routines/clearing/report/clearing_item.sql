-- needs: clearing/report/live_clearing_items
-- The open items that make up each clearing account's balance. An amount is positive where the provider owes it. The subject is
-- payment/ID, withdrawal/ID, line/ID, case/ID, payout/ID, file/ID or provider/ID; with the provider, currency and kind it identifies the item.
--   charge, refund, dispute   recorded, and not yet in a report        reported            in a report, and not yet in a payout
--   withdrawal                posted, or in a report, but not both
--   unmatched_line            in a report, and not in the ledger       payout              awaited at the bank
--   booking                   posted by operators, and in no report    payout_difference   received short or over, or not yet returned
--   conversion                settled in another currency              unreported_payout   paid out beyond what reports list
--   balance                   an opening balance and later reports     journal             a journal entry whose item has ended otherwise
create or replace view tekil.clearing_item as
select provider_id, currency, case when i.amount_minor is null then 'journal' else i.kind end as kind, subject, i.reference,
       coalesce(i.amount_minor, 0) + coalesce(j.amount_minor, 0) as amount_minor, coalesce(i.since, j.since) as since
  from (select o.provider_id, o.currency, o.kind, case o.kind when 'withdrawal' then 'withdrawal/' else 'payment/' end || o.operation_id as subject,
               o.reference, o.amount_minor, o.since
          from tekil.clearing_open_item o where not exists (select from tekil.clearing_change c where c.operation_id = o.operation_id)
        union all
        select * from tekil.live_clearing_items()) i
  full join (select x.provider_id, x.currency, x.item_kind as kind, x.item_subject as subject, sum(x.amount_minor)::bigint as amount_minor,
                    min(x.posted_at) as since
               from tekil.journal_line x where x.item_subject is not null group by 1, 2, 3, 4) j using (provider_id, currency, kind, subject)
 where coalesce(i.amount_minor, 0) + coalesce(j.amount_minor, 0) <> 0;
revoke all on tekil.clearing_item from public;
grant select on tekil.clearing_item to tekil_engine;
