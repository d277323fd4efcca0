-- Accounts, their entries and their reservations.

-- Accounts by number, with their balances in any posting mode. The posted balance is available plus reserved, on the
-- account's normal side. It is a numeric, because that sum can exceed a bigint. Appended credits count as available.
-- Each row looks its balance up, because a join would read the balances of all earlier pages.
create view console.account as
select a.account_id, a.kind, a.purpose,
       case when a.kind = 'customer' and not (select console.reads_customers()) then '•••' || right(a.owner_name, 2)
            else a.owner_name end as owner_name,
       a.currency, c.exponent, a.normal_side, a.may_overdraw, a.status, a.posting_mode, a.shards,
       b.available_minor::numeric + b.reserved_minor as posted_minor, b.reserved_minor, b.available_minor, b.unfolded_minor,
       v.name as provider, (extract(epoch from a.created_at) * 1000000)::bigint as created_us,
       (extract(epoch from a.closed_at) * 1000000)::bigint as closed_us,
       coalesce((select d.owed_minor from tekil.debt d where d.account_id = a.account_id), 0) as owed_minor
  from tekil.account a
  cross join lateral (select x.* from tekil.account_balance x where x.account_id = a.account_id offset 0) b
  join tekil.currency c on c.code = a.currency
  left join tekil.provider v on v.provider_id = a.provider_id;
grant select on console.account to tekil_support, tekil_auditor, tekil_admin;

-- Whether an account's entries add up to its balance, in one snapshot. It reads the checkpoint and at most 200,000
-- later entries, and has no result beyond that. A difference counts only if all entries were summed (from_first),
-- because an entry may have committed after its checkpoint. The engines' check then sums them again.
create view console.account_check as
select a.account_id, a.posted_minor, p.account_id is null as from_first, coalesce(p.entries, 0) + e.entries as entries,
       case when e.entries <= 200000 then
           case a.normal_side when 'credit' then 1 else -1 end * (coalesce(p.posted_minor, 0) + e.moved)
       end as entries_minor,
       (extract(epoch from p.until) * 1000000)::bigint as until_us
  from console.account a
  left join tekil.account_checkpoint p on p.account_id = a.account_id
  cross join lateral (
       select coalesce(sum(x.amount_minor), 0) as moved, count(*) as entries
         from (select x.amount_minor from tekil.ledger_entry x
                where x.account_id = a.account_id and x.posted_at >= coalesce(p.until, '-infinity') limit 200001) x) e;
grant select on console.account_check to tekil_support, tekil_auditor, tekil_admin;

-- The bare entries of accounts by (account_id, posted_at, transaction_id, line): one table and its index, so that a page
-- and a sum over many of them cost no more than the entries themselves.
create view console.account_entry as
select e.account_id, e.posted_at, e.transaction_id, e.line, e.amount_minor,
       (extract(epoch from e.posted_at) * 1000000)::bigint as posted_us
  from tekil.ledger_entry e;
grant select on console.account_entry to tekil_support, tekil_auditor, tekil_admin;

-- The debits and credits of each account that has entries before an instant. See ledger/account_totals.sql.
create function console.account_totals(instant timestamptz)
    returns table (account_id bigint, debit_minor numeric, credit_minor numeric)
    language sql stable security definer rows 10000
    set search_path = pg_catalog
    set enable_bitmapscan = off
    set enable_sort = off
    set jit = off
as $$
    select a.account_id, t.debit_minor + s.debit_minor, t.credit_minor + s.credit_minor
      from tekil.account a, tekil.total_before(a.account_id, instant) t,
           tekil.sum_account(a.account_id, t.until, instant) s
     where t.entries + s.entries > 0
$$;
grant execute on function console.account_totals to tekil_support, tekil_auditor, tekil_admin;

-- The sum of an account's entries before an instant; credits are positive.
create function console.posted_before(account bigint, instant timestamptz) returns numeric
    language sql stable security definer
    set search_path = pg_catalog
as $$
    select tekil.posted_before(account, instant)
$$;
grant execute on function console.posted_before to tekil_support, tekil_auditor, tekil_admin;

-- The planner's estimate of the number of accounts, so that no list has to count them.
create view console.account_estimate as
select case when c.reltuples >= 0 then c.reltuples::bigint end as accounts
  from pg_catalog.pg_class c where c.oid = 'tekil.account'::pg_catalog.regclass;
grant select on console.account_estimate to tekil_support, tekil_auditor, tekil_admin;

-- An account's available and reserved money at 121 instants up to now, counted back from its balance. The period is at most 30 days, and
-- shorter for a busy account: at most 20,000 entries and 1,000 debits.
create function console.account_history(account bigint) returns table (at_us bigint, available_minor numeric, reserved_minor numeric)
    language plpgsql stable security definer rows 121
    set search_path = pg_catalog
    set enable_seqscan = off
    set jit = off
as $$
declare
    steps constant int := 120;
    until constant timestamptz := statement_timestamp();
    held constant tekil.account := (select a from tekil.account a where a.account_id = account);
    since timestamptz;
    step interval;
begin
    with newest as materialized (
        select e.posted_at, e.amount_minor from tekil.ledger_entry e
         where e.account_id = account and e.posted_at >= until - interval '30 days' order by e.posted_at desc limit 20000)
    select least(greatest(until - interval '30 days', least(held.created_at, min(n.posted_at)), case count(*) when 20000 then min(n.posted_at) end,
                          (select d.posted_at from newest d where d.amount_minor < 0 order by d.posted_at desc offset 1000 limit 1)),
                 until - interval '1 second')
      into since from newest n;
    step := (until - since) / steps;
    return query
    with slices as (
        select least(ceil(extract(epoch from c.at - since) / extract(epoch from step))::int, steps) as slice,
               sum(c.posted) as posted, sum(c.reserved) as reserved from tekil.account_changes(account, since) c group by 1)
    select (extract(epoch from since + step * n) * 1000000)::bigint,
           b.available_minor - coalesce(sum(s.posted - s.reserved) over later, 0), b.reserved_minor - coalesce(sum(s.reserved) over later, 0)
      from (select * from tekil.account_balance x where x.account_id = account offset 0) b
     cross join generate_series(0, steps) n left join slices s on s.slice = n
    window later as (order by n rows between 1 following and unbounded following) order by n;
end
$$;
grant execute on function console.account_history(bigint) to tekil_support, tekil_auditor, tekil_admin;

-- An account's available and reserved money from `since` to `until`, counted back from its balance: one row for the start, and one
-- for the last change in each of 720 equal parts of the period. in_minor and out_minor are what was posted since the previous row.
-- The period of a younger account starts at its opening.
--
-- It reads at most the newest 20,000 entries and, because each one may have had a reservation, 2,000 debits. If the period needs more,
-- it starts later and is_cut is true; if it also ends before those entries, there are no rows.
create function console.account_series(account bigint, since timestamptz, until timestamptz)
    returns table (at_us bigint, available_minor numeric, reserved_minor numeric, in_minor numeric, out_minor numeric, is_cut boolean)
    language plpgsql stable security definer rows 200
    set search_path = pg_catalog
    set enable_seqscan = off
    set enable_bitmapscan = off
    set jit = off
as $$
declare
    parts constant int := 720;
    reserves constant boolean := (select a.kind <> 'system' from tekil.account a where a.account_id = account);
    opened constant timestamptz := least((select a.created_at from tekil.account a where a.account_id = account),
                                         (select min(e.posted_at) from tekil.ledger_entry e where e.account_id = account));
    cut timestamptz;
    start timestamptz;
begin
    cut := (select e.posted_at from tekil.ledger_entry e
             where e.account_id = account and e.posted_at > since order by e.posted_at desc offset 20000 limit 1);
    cut := coalesce((select e.posted_at from tekil.ledger_entry e
                      where reserves and e.account_id = account and e.posted_at > coalesce(cut, since) and e.amount_minor < 0
                      order by e.posted_at desc offset 2000 limit 1), cut);
    start := coalesce(cut, case when opened < until then greatest(since, opened - interval '1 second') else since end);
    if start >= until then
        return;
    end if;
    return query
    with part as (
        select case when c.at > until then parts + 1
                    else ceil(extract(epoch from c.at - start) * parts / extract(epoch from until - start))::int end as place,
               max(c.at) as at, sum(c.posted) as posted, sum(c.reserved) as reserved,
               sum(greatest(c.posted, 0)) as moved_in, sum(greatest(-c.posted, 0)) as moved_out
          from tekil.account_changes(account, start) c group by 1
        union all
        select 0, start, 0, 0, 0, 0),
    counted_back as (
        select p.*, coalesce(sum(p.posted - p.reserved) over later, 0) as later_available,
               coalesce(sum(p.reserved) over later, 0) as later_reserved
          from part p window later as (order by p.place rows between 1 following and unbounded following))
    select (extract(epoch from p.at) * 1000000)::bigint, b.available_minor - p.later_available, b.reserved_minor - p.later_reserved,
           p.moved_in, p.moved_out, cut is not null
      from counted_back p cross join (select * from tekil.account_balance x where x.account_id = account offset 0) b
     where p.place <= parts order by p.place;
end
$$;
grant execute on function console.account_series(bigint, timestamptz, timestamptz) to tekil_support, tekil_auditor, tekil_admin;

-- The fast way to an account's active reservations; console.balance_reservation has their details.
create view console.active_reservation as select r.operation_id, r.account_id from tekil.active_reservation r;
grant select on console.active_reservation to tekil_support, tekil_auditor, tekil_admin;

-- The money reserved for a payment, a refund, a withdrawal or a case, and how each reservation ended.
create view console.balance_reservation as
select r.operation_id, r.holder, coalesce(f.operation_id, (
           select k.subject from tekil.case_reservation x join tekil.reconciliation_case k using (case_id)
            where r.holder = 'case' and x.reservation_id = r.operation_id), r.operation_id) as payment_id, r.account_id,
       case when a.kind = 'customer' and not (select console.reads_customers()) then '•••' || right(a.owner_name, 2)
            else a.owner_name end as owner_name,
       r.amount_minor, r.currency, c.exponent, r.status,
       (extract(epoch from r.created_at) * 1000000)::bigint as created_us,
       (extract(epoch from r.expires_at) * 1000000)::bigint as expires_us,
       (extract(epoch from r.ended_at) * 1000000)::bigint as ended_us,
       f.status as refund_status, coalesce(f.decline_code, f.failure_code) as refund_failure
  from tekil.balance_reservation r
  join tekil.account a on a.account_id = r.account_id
  join tekil.currency c on c.code = r.currency
  left join tekil.refund f on r.holder = 'refund' and f.refund_id = r.operation_id;
grant select on console.balance_reservation to tekil_support, tekil_auditor, tekil_admin;

-- The ledger integrity checks of the last day, and the progress of the pass over all accounts.
create view console.books_check as
select b.check_id, b.ended_at, (extract(epoch from b.ended_at) * 1000000)::bigint as ended_us,
       (extract(epoch from b.ended_at - b.started_at) * 1000000)::bigint as took_us, b.accounts, b.entries, b.transactions,
       b.problems, b.totals, (extract(epoch from t.pass_ended_at) * 1000000)::bigint as pass_ended_us,
       t.due is not null and t.next_at > now() - interval '1 minute' as is_next_running
  from tekil.books_check b cross join tekil.books_turn t;
grant select on console.books_check to tekil_support, tekil_auditor, tekil_admin;

-- The problems that the ledger integrity check currently finds.
create view console.books_problem as
select p.kind, p.subject, p.problem, (extract(epoch from p.found_at) * 1000000)::bigint as found_us,
       (extract(epoch from p.seen_at) * 1000000)::bigint as seen_us
  from tekil.books_problem p;
grant select on console.books_problem to tekil_support, tekil_auditor, tekil_admin;

-- The debits and credits that an integrity check found, by currency. A sum that can exceed a bigint is text.
create view console.books_total as
select b.check_id, t.currency, c.exponent, t.credit, t.debit
  from console.books_check b
  cross join lateral jsonb_to_recordset(b.totals) as t (currency text, credit text, debit text)
  join tekil.currency c on c.code = t.currency;
grant select on console.books_total to tekil_support, tekil_auditor, tekil_admin;

-- The entries that completing this payment would post: the rows of tekil.charge_effect, with the accounts' names.
create function console.charge_entries(operation_id uuid)
    returns table (line smallint, account_id bigint, owner_name text, amount_minor bigint, currency text, exponent smallint)
    language sql stable security definer
    set search_path = pg_catalog
as $$
    select e.line, e.account_id,
           case when a.kind = 'customer' and not (select console.reads_customers()) then '•••' || right(a.owner_name, 2)
                else a.owner_name end, e.amount_minor, p.currency, c.exponent
      from tekil.payment p cross join
           tekil.charge_posting(p.source, p.account_id, p.collection_account_id, p.amount_minor, coalesce(p.captured_minor, p.amount_minor), p.currency) e
      join tekil.account a on a.account_id = e.account_id
      join tekil.currency c on c.code = p.currency
     where p.operation_id = charge_entries.operation_id and e.part = 'entry' order by e.line
$$;
grant execute on function console.charge_entries(uuid) to tekil_support, tekil_auditor, tekil_admin;

-- The busiest accounts, with the last minute's entries and the posting mode of each. It counts only the twenty that the
-- latest payments used most, so its cost does not grow with the number of accounts.
create view console.hot_account as
with recent as (
    select p.account_id, p.collection_account_id from tekil.payment p
     where p.created_at >= statement_timestamp() - interval '1 minute'
     order by p.created_at desc limit 20000),
touched as (
    select x.account_id
      from (select r.account_id from recent r union all select r.collection_account_id from recent r) x
     group by x.account_id order by count(*) desc, x.account_id limit 20)
select a.account_id,
       case when a.kind = 'customer' and not (select console.reads_customers()) then '•••' || right(a.owner_name, 2)
            else a.owner_name end as owner_name,
       a.kind as account_kind, a.currency, a.posting_mode, a.shards, n.postings,
       round(n.postings / 60.0, 1) as postings_per_second
  from touched t
  join tekil.account a on a.account_id = t.account_id
  cross join lateral (
       select count(*) as postings
         from (select from tekil.ledger_entry e
                where e.account_id = t.account_id and e.posted_at >= statement_timestamp() - interval '1 minute'
                limit 500000) e) n
 where n.postings > 0;
comment on view console.hot_account is
    'hot_account_rate: postings a second on each account, averaged over the last minute; at most twenty accounts.';
grant select on console.hot_account to tekil_support, tekil_auditor, tekil_admin;

-- Ledger entries with their accounts. Credits are positive, and debits negative.
create view console.ledger_entry as
select e.transaction_id, t.operation_id, t.kind, e.line, e.account_id,
       case when a.kind = 'customer' and not (select console.reads_customers()) then '•••' || right(a.owner_name, 2)
            else a.owner_name end as owner_name,
       a.kind as account_kind, e.amount_minor, e.currency, c.exponent,
       (extract(epoch from e.posted_at) * 1000000)::bigint as posted_us, t.posted_by
  from tekil.ledger_entry e
  join tekil.ledger_transaction t on t.transaction_id = e.transaction_id
  join tekil.account a on a.account_id = e.account_id
  join tekil.currency c on c.code = e.currency;
grant select on console.ledger_entry to tekil_support, tekil_auditor, tekil_admin;

-- The transactions that were recorded on another day than their ledger day. Their posted_us only orders them in that
-- day; recorded_us is the true time.
create view console.backdated_posting as
select t.transaction_id, (extract(epoch from t.recorded_at) * 1000000)::bigint as recorded_us,
       to_char(t.posted_at at time zone c.time_zone, 'YYYY-MM-DD') as ledger_day
  from tekil.ledger_transaction t, tekil.ledger_calendar c
 where c.only_row and (t.recorded_at at time zone c.time_zone)::date <> (t.posted_at at time zone c.time_zone)::date;
grant select on console.backdated_posting to tekil_support, tekil_auditor, tekil_admin;

-- The refunds and write-offs of console.posted_correction. Older consoles count every other kind as a refund.
create view console.ledger_correction as
select c.transaction_id, c.kind, c.posted_at, c.posted_us, c.operation_id, c.invoice_id, c.case_id, c.currency, c.exponent,
       c.amount_minor, c.request_id, c.reason_code, c.requested_by, c.approved_by
  from console.posted_correction c where c.kind in ('reversal', 'refund_failure', 'write_off');
grant select on console.ledger_correction to tekil_support, tekil_auditor, tekil_admin;

-- Posted refunds, write-offs, adjustments and chargebacks, with their requester and approvers. A merchant's refund and an
-- automatic chargeback have no request. An amount is positive where the provider holds less as a result. It is negative for a refund
-- that failed after it was posted, a reversed chargeback, and money that the provider took or paid beyond what was expected.
create view console.posted_correction as
select t.transaction_id, t.kind, t.posted_at, (extract(epoch from t.posted_at) * 1000000)::bigint as posted_us,
       p.operation_id, p.invoice_id, k.case_id, e.currency, c.exponent,
       case t.kind when 'reversal' then e.credited when 'refund_failure' then - e.credited else e.cleared end as amount_minor,
       r.request_id, r.reason_code, coalesce(o.login, m.name || ' (API)', f.requested_by, t.posted_by) as requested_by,
       (select string_agg(a.login, ', ' order by d.at)
          from tekil.action_decision d join tekil.operator a on a.operator_id = d.decided_by
         where d.request_id = r.request_id and d.decision = 'approve') as approved_by,
       k.kind as case_kind
  from tekil.ledger_transaction t
 cross join lateral (
       select min(x.currency) as currency, (sum(x.amount_minor) filter (where x.amount_minor > 0))::bigint as credited,
              coalesce(sum(x.amount_minor) filter (where a.purpose in ('clearing', 'receivable')), 0)::bigint as cleared
         from tekil.ledger_entry x join tekil.account a on a.account_id = x.account_id
        where x.transaction_id = t.transaction_id) e
  join tekil.currency c on c.code = e.currency
  left join tekil.refund f on f.refund_id = t.transaction_id
  left join tekil.action_request asked on asked.refund_id = t.transaction_id
  left join tekil.action_request r
         on r.request_id = coalesce(asked.request_id, substring(t.posted_by from '^request ([0-9a-f-]{36})$')::uuid)
  left join tekil.operator o on o.operator_id = r.requested_by
  left join tekil.reconciliation_case k
         on k.case_id = case when r.kind in ('write_off', 'book_difference', 'refund_charge') then r.object_id::bigint end
  left join tekil.payment p on p.operation_id = coalesce(t.operation_id, k.operation_id)
  left join tekil.merchant m on m.merchant_id = p.merchant_id and f.requested_by = 'merchant ' || p.merchant_id
 where t.kind in ('reversal', 'refund_failure', 'write_off', 'adjustment', 'chargeback');
grant select on console.posted_correction to tekil_support, tekil_auditor, tekil_admin;
