-- Reverses what a voided file has posted.

-- Posts one sum for each kind, currency and day, on that day while it is open. Suspense replaces a closed account.
create or replace function tekil.reverse_postings(plan tekil.void_plan, request uuid, posted_by text) returns void
    language plpgsql
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set jit = off
as $$
declare
    zone constant text := (select c.time_zone from tekil.ledger_calendar c where c.only_row);
    withdrawals constant uuid[] := array(
        select s.withdrawal_id from unnest(plan.postings) t (transaction_id)
          join tekil.settlement_posting s using (transaction_id) where s.withdrawal_id is not null);
    one record;
begin
    perform tekil.store_queued_payments() where cardinality(plan.lines) > 1000; -- before payments wait for any account
    perform tekil.note_voided_postings(plan, request);
    for one in
        with voided as materialized (
            select e.*, d.day,
                   md5(concat('void ', request, e.currency, d.day - date 'epoch', e.kind, e.subject))::uuid as id
              from tekil.entries_to_void(plan) e, lateral (select (e.posted_at at time zone zone)::date) d (day)),
        summed as materialized (
            select e.id, e.kind, e.day, e.currency, e.account_id, -sum(e.amount_minor)::bigint as amount_minor,
                   row_number() over (partition by e.id order by e.account_id)::smallint as line
              from voided e group by e.id, e.kind, e.currency, e.day, e.account_id having sum(e.amount_minor) <> 0),
        noted as (
            insert into tekil.void_reversal (transaction_id, kind) select s.id, s.kind from summed s where s.line = 1)
        select s.day, array(select distinct v.account_id from voided v) as accounts,
               array_agg(tekil.transaction_row(transaction_id => s.id, kind => 'void', posted_by => posted_by,
                                               description => 'file ' || plan.file_id))
                   filter (where s.line = 1) as transactions,
               array_agg(tekil.effect_row(operation_id => s.id, part => 'entry', line => s.line,
                   account_id => s.account_id, amount_minor => s.amount_minor, currency => s.currency)) as effects,
               array(select tekil.debt_movement_of(v.account_id, v.cause, -v.amount_minor) from voided v
                      where v.cause is not null and (v.currency, v.day) = (s.currency, s.day)) as movements
          from summed s group by s.day, s.currency order by s.day desc, s.currency
    loop
        perform tekil.lock_accounts(one.accounts);
        perform tekil.post_dated(
            one.transactions,
            array(select tekil.effect_row(operation_id => e.operation_id, part => e.part, line => e.line,
                             account_id => case a.status when 'open' then a.account_id
                                                         else tekil.system_account('suspense', a.currency, null) end,
                             amount_minor => e.amount_minor, currency => e.currency)
                    from unnest(one.effects) e join tekil.account a using (account_id)),
            one.day, one.movements, payment => null, is_urgent => false);
    end loop;
    insert into tekil.clearing_change select unnest(withdrawals);
    perform tekil.post_bank_entries(withdrawals, posted_by); -- another statement may list them too
end
$$;

-- Records which postings are reversed, and takes them out of reserves, later fees and merchants' payouts.
create or replace function tekil.note_voided_postings(plan tekil.void_plan, request uuid) returns void
    language plpgsql
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set jit = off
as $$
declare
    lines constant bigint[] := plan.lines;
    one record;
begin
    insert into tekil.voided_posting
    select t, request from unnest(plan.postings) t
     where (select true from tekil.fee_batch b where b.transaction_id = t) is null;
    insert into tekil.voided_fee (transaction_id, request_id, amount_minor)
    select s.transaction_id, request, sum(s.amount_minor)
      from unnest(plan.postings) t (transaction_id) join tekil.batched_fee s using (transaction_id)
     where s.line_id = any (lines) group by s.transaction_id;
    for one in
        select s.provider_id, s.currency, s.merchant_id, min(s.foreign_from) as foreign_from, min(s.source_date) as day,
               (sum(s.amount_minor) filter (where s.debit = 'reserve'))::bigint as reserve_minor,
               array_agg(s.line_id) filter (where s.part = 'late_fee') as late_lines
          from unnest(plan.postings) t (transaction_id) join tekil.settlement_posting s using (transaction_id)
         group by 1, 2, 3 order by 1, 2, 3
    loop
        perform tekil.queue_foreign_shares(one.provider_id, one.foreign_from);
        perform tekil.count_reserve(one.provider_id, one.currency, one.merchant_id, -one.reserve_minor, one.day)
          where one.reserve_minor <> 0;
        update tekil.clearing_line c set added_minor = 0 where c.line_id = any (one.late_lines);
        update tekil.settlement_file f set cleared_line = 0 -- a third report may have that fee too
         where f.file_id in (select r.file_id from tekil.settlement_repeat r where r.line_id = any (one.late_lines));
    end loop;
end
$$;

-- The kind under which a void transaction counts in reports and journals: the one that it reverses.
create or replace function tekil.voided_kind(id uuid) returns text
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    return coalesce((select r.kind from tekil.void_reversal r where r.transaction_id = id), 'void');
end
$$;
