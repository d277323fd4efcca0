-- Every ledger entry belongs to one figure of the period report, so the figures lead from the opening balance to the
-- closing balance. The default chart of the exports (chart.sql) is made from the same table. See docs/period-report.md.

-- The figure of each kind of entry. A kind that is missing here counts as an adjustment.
create or replace function tekil.figures_of_kinds() returns jsonb
    language sql immutable parallel safe
    return '{"charge": "sales", "resolution": "sales",
             "reversal": "refunds", "refund_failure": "refunds",
             "chargeback": "disputes",
             "fee": "fees", "bank_charge": "fees",
             "conversion": "conversions", "rounding": "conversions",
             "payout": "payouts",
             "withdrawal": "withdrawals", "withdrawal_return": "withdrawals",
             "transfer": "transfers", "purchase": "transfers",
             "funding": "funding", "financing": "funding", "bank_entry": "funding",
             "other_traffic": "other_traffic",
             "adjustment": "adjustments", "journal": "adjustments", "suspense": "adjustments",
             "write_off": "adjustments",
             "debt": "debts",
             "void": "voids"}'::jsonb;

-- An entry has the kind of its posting, with two exceptions on a collection account. A payment that the account makes,
-- and its refunds, are purchases, which must not lower its sales and refunds. A write-off there is what the bank kept
-- of the merchant's payout.
create or replace function tekil.entry_kind(posting_kind text, is_collection boolean, is_credit boolean) returns text
    language sql immutable parallel safe
    return case when not is_collection then posting_kind
                when posting_kind = 'write_off' then 'bank_charge'
                when is_credit and posting_kind = 'reversal' then 'purchase'
                when not is_credit and posting_kind in ('charge', 'resolution', 'refund_failure') then 'purchase'
                else posting_kind end;

-- The rows of the report, in order. The movements lie between the two balances.
create or replace view tekil.report_figure (place, figure, is_movement) as values
    (1, 'opening_balance', false),
    (2, 'sales', true),
    (3, 'refunds', true),
    (4, 'disputes', true),
    (5, 'fees', true),
    (6, 'reserves', true),
    (7, 'conversions', true),
    (8, 'payouts', true),
    (9, 'withdrawals', true),
    (10, 'transfers', true),
    (11, 'funding', true),
    (12, 'other_traffic', true),
    (13, 'adjustments', true),
    (14, 'debts', true),
    (15, 'voids', true),
    (16, 'closing_balance', false),
    (17, 'held', false),
    (18, 'in_transit', false);

-- The accounts that have a report. With `sign`, an amount is positive if it adds to what the provider has, or to what
-- the merchant is owed.
create or replace view tekil.report_account as
select a.account_id, a.provider_id, null::bigint as merchant_id, a.currency, -1 as sign
  from tekil.account a where a.kind = 'system' and a.purpose = 'clearing'
union all
select a.account_id, null, a.collection_of, a.currency, 1 from tekil.account a where a.collection_of is not null;

-- An account's entries in a period, in order, each with its figure and the true time of its recording. An adjustment
-- can be a reserve or a conversion, and a write-off a bank's charge, which its accounts show. It is inlined.
create or replace function tekil.figured_entries(account bigint, since timestamptz, until timestamptz)
    returns table (transaction_id uuid, line smallint, posted_at timestamptz, recorded_at timestamptz, kind text,
                   operation_id uuid, figure text, amount_minor bigint)
    language sql stable rows 100
as $$
    select e.transaction_id, e.line, e.posted_at, coalesce(t.recorded_at, t.posted_at), t.posted_kind, t.operation_id,
           coalesce(case when t.kind in ('adjustment', 'write_off') then (
                        select min(case when o.purpose = 'reserve' then 'reserves'
                                        when o.purpose = 'exchange' then 'conversions'
                                        when t.kind = 'write_off' and o.purpose in ('fees', 'collection') then 'fees'
                                   end)
                          from tekil.ledger_entry x
                         cross join lateral (select y.purpose from tekil.account y
                                              where y.account_id = x.account_id offset 0) o
                         where x.transaction_id = e.transaction_id) end,
                    tekil.figures_of_kinds() ->> tekil.entry_kind(
                        t.kind, (select a.collection_of is not null from tekil.account a where a.account_id = account),
                        e.amount_minor > 0),
                    'adjustments'),
           e.amount_minor
      from tekil.ledger_entry e
     cross join lateral (select x.operation_id, x.posted_at, x.recorded_at, x.kind as posted_kind,
                                case x.kind when 'void' then tekil.voided_kind(x.transaction_id) else x.kind end as kind
                           from tekil.ledger_transaction x where x.transaction_id = e.transaction_id offset 0) t
     where e.account_id = account and e.posted_at >= since and e.posted_at < until
$$;

-- Sums an account's entries in a period by figure. Credits are positive.
create or replace function tekil.sum_figures(account bigint, since timestamptz, until timestamptz)
    returns table (figure text, entries bigint, amount_minor numeric, first_at timestamptz, last_at timestamptz)
    language plpgsql stable rows 5
    set search_path = pg_catalog
    set plan_cache_mode = force_generic_plan
    set enable_seqscan = off
    set enable_bitmapscan = off
    set enable_sort = off
    set jit = off
as $$
begin
    return query
    select e.figure, count(*), sum(e.amount_minor), min(e.posted_at), max(e.posted_at)
      from tekil.figured_entries(account, since, until) e where since < until group by e.figure;
end
$$;
