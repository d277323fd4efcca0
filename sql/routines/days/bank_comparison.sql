-- needs: clearing/posting/posted_leg clearing/payouts/arrival_days
-- The statements' matched lines of these days, against what the ledger has posted to bank accounts for those dates. The two are equal
-- once everything is posted. Payouts of files from before schema 118 were not posted whole, and are left out of both.
create or replace function tekil.bank_comparison(first_day date, last_day date)
    returns table (currency text, matched_minor numeric, posted_minor numeric)
    language sql stable rows 2
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set jit = off
as $$
    select x.currency, sum(x.matched), sum(x.posted)
      from (select p.currency, a.amount_minor, 0
              from tekil.payout p join tekil.settlement_file f using (file_id) cross join lateral tekil.arrival_days(p.payout_id) a
             where f.is_posted_whole and a.day between first_day and last_day
               and p.payout_id in (select r.payout_id from tekil.deposit d join tekil.deposit_arrival n using (line_id)
                                     join tekil.payout_arrival r using (arrival_id) where d.came_on between first_day and last_day)
            union all
            select d.currency, d.amount_minor, 0 from tekil.deposit d join tekil.settlement_file f using (file_id)
             where d.withdrawal_id is not null and d.place > 0 and d.came_on between first_day and last_day
               and (f.is_posted_whole or exists (select from tekil.settlement_posting s where s.withdrawal_id = d.withdrawal_id))
             group by d.withdrawal_id, d.currency, d.amount_minor
            union all
            select e.currency, 0, -e.amount_minor from tekil.posted_leg s join tekil.ledger_entry e on e.transaction_id = s.transaction_id and e.line = 1
             where s.debit in ('bank', 'merchant_bank') and s.source_date between first_day and last_day
               and (s.withdrawal_id is not null
                    or (select f.is_posted_whole from tekil.payout p join tekil.settlement_file f using (file_id) where p.payout_id = s.payout_id))
           ) x (currency, matched, posted)
     group by x.currency
$$;
revoke all on function tekil.bank_comparison from public;
