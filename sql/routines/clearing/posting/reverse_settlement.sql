-- needs: ledger/post_dated days/time_in_day days/business_day unsettled/count_reserve clearing/payouts/queue_foreign_shares clearing/post_bank_entries
-- Reverses the transactions of a voided file: one sum for each currency and day, on that day while it is open. Suspense replaces a closed account.
create or replace function tekil.reverse_settlement(postings uuid[], request uuid, description text, posted_by text) returns void
    language plpgsql
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set jit = off
as $$
declare
    zone constant text := (select c.time_zone from tekil.ledger_calendar c where c.only_row);
    withdrawals constant uuid[] := array(select s.withdrawal_id from unnest(postings) t (transaction_id)
                                           join tekil.settlement_posting s using (transaction_id) where s.withdrawal_id is not null);
    of_merchants constant uuid[] := array(select s.transaction_id from unnest(postings) t (transaction_id)
                                            join tekil.settlement_posting s using (transaction_id) where 'collection' in (s.debit, s.credit));
    one record;
begin
    insert into tekil.voided_posting select t, request from unnest(postings) t;
    for one in
        select s.provider_id, s.currency, s.merchant_id, min(s.foreign_from) as foreign_from, min(s.source_date) as day,
               (sum(s.amount_minor) filter (where s.debit = 'reserve'))::bigint as reserve_minor,
               array_agg(s.line_id) filter (where s.part = 'late_fee') as late_lines
          from unnest(postings) t (transaction_id) join tekil.settlement_posting s using (transaction_id) group by 1, 2, 3 order by 1, 2, 3
    loop
        perform tekil.queue_foreign_shares(one.provider_id, one.foreign_from);
        perform tekil.count_reserve(one.provider_id, one.currency, one.merchant_id, -one.reserve_minor, one.day) where one.reserve_minor <> 0;
        update tekil.clearing_line c set added_minor = 0 where c.line_id = any (one.late_lines);
        update tekil.settlement_file f set cleared_line = 0 -- a third report may have that fee too
         where f.file_id in (select r.file_id from tekil.settlement_repeat r where r.line_id = any (one.late_lines));
    end loop;
    perform tekil.lock_accounts(array(select distinct e.account_id from unnest(postings) t (transaction_id) join tekil.ledger_entry e using (transaction_id)));
    for one in
        select s.id, s.day, s.currency, array_agg(row (s.id, 'entry', s.line, case a.status when 'open' then a.account_id
                                               else tekil.system_account('suspense', a.currency, null) end, s.minor, a.currency, null)::tekil.effect_row) as effects
          from (select md5(concat('void ', request, e.currency, d.day - date 'epoch'))::uuid as id, d.day, e.currency, e.account_id, -sum(e.amount_minor) as minor,
                       row_number() over (partition by e.currency, d.day order by e.account_id) as line
                  from unnest(postings) t (transaction_id) join tekil.ledger_entry e using (transaction_id)
                 cross join lateral (select (e.posted_at at time zone zone)::date) d (day)
                 group by e.currency, d.day, e.account_id having sum(e.amount_minor) <> 0) s
          join tekil.account a using (account_id) group by s.id, s.day, s.currency order by s.day desc, s.id
    loop
        perform tekil.post_dated(array[row (one.id, 'void', null, description, posted_by)::tekil.transaction_row], one.effects,
            tekil.time_in_day(one.day), array(
                select tekil.debt_movement_of(e.account_id, tekil.settlement_cause(s.payment_id, s.withdrawal_id, s.payout_id, s.line_id),
                                              -e.amount_minor)
                  from unnest(of_merchants) t (transaction_id) join tekil.settlement_posting s using (transaction_id)
                  join tekil.ledger_entry e using (transaction_id, currency)
                 where e.currency = one.currency and (e.posted_at at time zone zone)::date = one.day
                   and e.line = case s.debit when 'collection' then 1 else 2 end));
    end loop;
    insert into tekil.clearing_change select unnest(withdrawals);
    perform tekil.post_bank_entries(withdrawals, posted_by); -- another statement may list them too
end
$$;
revoke all on function tekil.reverse_settlement from public;
