-- The rows of the exports of closed days: trial balance, journals and period report. See export_parts.sql.

-- The rows of the trial balance of one or more closed days.
create or replace function tekil.trial_balance_rows(first_day date, last_day date)
    returns table (record text, cells text[], row_count bigint)
    language sql stable rows 50
    set search_path = pg_catalog
as $$
    with summed as (
        select x.account_code, (array_agg(x.account_name order by x.day desc))[1] as account_name, x.currency,
               coalesce(sum(x.opening_minor) filter (where x.day = first_day), 0) as opening_minor,
               sum(x.debit_minor) as debit_minor, sum(x.credit_minor) as credit_minor,
               coalesce(sum(x.closing_minor) filter (where x.day = last_day), 0) as closing_minor
          from tekil.day_balance x where x.day between first_day and last_day group by x.account_code, x.currency)
    select 'header', '{account_code,account_name,currency,opening_debit,opening_credit,debit,credit,closing_debit,'
                     'closing_credit}', null::bigint
    union all
    (select case when b.account_code is null then 'total' else 'line' end,
            array[b.account_code, b.account_name, b.currency,
                  tekil.decimal_text(sum(greatest(-b.opening_minor, 0)), c.exponent),
                  tekil.decimal_text(sum(greatest(b.opening_minor, 0)), c.exponent),
                  tekil.decimal_text(sum(b.debit_minor), c.exponent),
                  tekil.decimal_text(sum(b.credit_minor), c.exponent),
                  tekil.decimal_text(sum(greatest(-b.closing_minor, 0)), c.exponent),
                  tekil.decimal_text(sum(greatest(b.closing_minor, 0)), c.exponent)],
            case when b.account_code is null then count(*) end
       from summed b join tekil.currency c on c.code = b.currency
      group by b.currency, c.exponent, rollup ((b.account_code, b.account_name))
      order by b.account_code is null, b.currency collate "C", b.account_code collate "C")
$$;

-- The rows of the summarized journal of one or more closed days: a balanced journal for each posting kind and currency.
create or replace function tekil.journal_rows(first_day date, last_day date, chart jsonb)
    returns table (record text, cells text[], row_count bigint)
    language sql stable rows 50
    set search_path = pg_catalog
as $$
    select 'header', '{transaction_id,account_code,account_name,description,currency,debit,credit,entries}',
           null::bigint
    union all
    (select case when p.kind is null then 'total' else 'line' end,
            array[p.journal_id, p.account, p.name, 'Tekil ' || tekil.posting_title(p.kind) || ' postings', p.currency,
                  tekil.decimal_text(sum(p.amount_minor) filter (where not p.is_credit), c.exponent),
                  tekil.decimal_text(sum(p.amount_minor) filter (where p.is_credit), c.exponent), sum(p.entries)::text],
            case when p.kind is null then count(*) end
       from tekil.journal_sums(first_day, last_day, chart) p join tekil.currency c on c.code = p.currency
      group by p.currency, c.exponent, rollup ((p.kind, p.journal_id, p.is_credit, p.account, p.name))
      order by p.kind is null, p.currency collate "C", p.kind collate "C", p.is_credit, p.account collate "C")
$$;

-- The stored postings of closed days by kind, side and account. The accounts are the chart's, if there is one.
create or replace function tekil.journal_sums(first_day date, last_day date, chart jsonb)
    returns table (journal_id text, kind text, currency text, is_credit boolean, account text, name text,
                   entries numeric, amount_minor numeric)
    language sql stable rows 50
    set search_path = pg_catalog
as $$
    select concat_ws('-', to_char(nullif(first_day, last_day), 'YYYYMMDD'), to_char(last_day, 'YYYYMMDD'), p.kind,
                     p.currency),
           p.kind, p.currency, p.is_credit, coalesce(own ->> 'account', p.account_code),
           (array_agg(coalesce(own ->> 'name', b.account_name) order by p.day desc))[1], sum(p.entries),
           sum(p.amount_minor)
      from tekil.day_posting p join tekil.day_balance b using (day, account_code, currency),
           tekil.chart_account(chart, p.kind, p.account_code, p.is_credit) own
     where p.day between first_day and last_day group by 2, 3, 4, 5
$$;

-- The rows of the period report: one for each provider or merchant and currency that has a balance or an entry.
create or replace function tekil.period_rows(first_day date, last_day date)
    returns table (record text, cells text[], row_count bigint)
    language sql stable rows 50
    set search_path = pg_catalog
    set jit = off
as $$
    with figures as materialized (
        select * from tekil.period_report(array(select a.account_id from tekil.report_account a), first_day, last_day))
    select 'header', '{first_date,owner_type,owner,currency}'::text[] || array_agg(f.figure order by f.place),
           null::bigint
      from tekil.report_figure f
    union all
    (select 'line',
            array[to_char(first_day, 'YYYY-MM-DD'), case when a.provider_id is null then 'merchant' else 'provider' end,
                  coalesce(v.name, m.name), a.currency]
            || array_agg(tekil.decimal_text(r.amount_minor, c.exponent) order by f.place), null
       from tekil.report_account a cross join tekil.report_figure f
       join tekil.currency c on c.code = a.currency
       left join figures r on (r.account_id, r.figure) = (a.account_id, f.figure)
       left join tekil.provider v on v.provider_id = a.provider_id
       left join tekil.merchant m on m.merchant_id = a.merchant_id
      group by a.account_id, a.provider_id, v.name, m.name, a.currency
     having bool_or(r.amount_minor <> 0 or r.entries > 0)
      order by a.provider_id is null, coalesce(v.name, m.name) collate "C", a.currency collate "C")
$$;

-- The rows of part of a closed day's detailed journal: one for each entry, and in a batch of fees two for each payment.
-- The totals are those stored at the close, so they also check the lines. Account names are left out, because they can
-- be changed or erased.
create or replace function tekil.detailed_rows(closed tekil.closed_day, since timestamptz, until timestamptz,
    chart jsonb) returns table (record text, cells text[], row_count bigint)
    language plpgsql stable rows 1000
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set enable_seqscan = off
    set jit = off
as $$
begin
    return query select 'header', '{transaction_id,line,posted_at,account_code,account_id,description,currency,debit,'
        'credit,source_date,invoice,payout,merchant,provider,reference}'::text[], null::bigint;
    return query
    select 'line',
           array[e.transaction_id::text, coalesce(2 * (f.place - 1) + e.line, e.line)::text,
                 tekil.utc_text(e.recorded_at),
                 coalesce(tekil.chart_account(chart, e.kind, e.account_code, e.amount_minor > 0) ->> 'account',
                          e.account_code), e.account_id::text,
                 concat('Tekil ', case when e.is_void then 'void' else tekil.posting_title(e.kind) end,
                        ' of payment ' || coalesce(f.payment_id, e.operation_id),
                        case e.kind when 'withdrawal_return' then (
                            select ' of withdrawal ' || p.withdrawal_id from tekil.withdrawal_posting p
                             where p.transaction_id = e.transaction_id) end),
                 e.currency,
                 case when m.amount_minor < 0 then tekil.decimal_text(-m.amount_minor::numeric, c.exponent) end,
                 case when m.amount_minor > 0 then tekil.decimal_text(m.amount_minor, c.exponent) end,
                 to_char(coalesce(s.source_date, closed.day), 'YYYY-MM-DD'), coalesce(f.invoice_id, s.invoice_id),
                 s.payout, coalesce(s.merchant, f.merchant), s.provider, s.reference], null::bigint
      from tekil.coded_entry e join tekil.currency c on c.code = e.currency
     cross join lateral (select * from tekil.posting_source x where x.transaction_id = e.transaction_id offset 0) s
      left join lateral (
          select b.*, p.invoice_id,
                 (select n.name from tekil.merchant n where n.merchant_id = p.merchant_id) as merchant
            from tekil.batched_fee b
           cross join lateral (select * from tekil.payment x where x.operation_id = b.payment_id offset 0) p
           where e.kind = 'fee' and b.transaction_id = e.transaction_id offset 0) f on true
     cross join lateral (
         select coalesce(case e.line when 1 then -1 else 1 end * f.amount_minor, e.amount_minor) as amount_minor) m
     where e.posted_at >= since and e.posted_at < until order by e.posted_at, e.transaction_id, f.place, e.line;
    return query
    select 'total',
           array[null, null, null, null, null, null, p.currency,
                 tekil.decimal_text(sum(p.amount_minor) filter (where not p.is_credit), c.exponent),
                 tekil.decimal_text(sum(p.amount_minor) filter (where p.is_credit), c.exponent),
                 null, null, null, null, null, null],
           sum(p.entries)::bigint + tekil.batched_fee_rows(closed, p.currency)
      from tekil.day_posting p join tekil.currency c on c.code = p.currency
     where p.day = closed.day and until = closed.ends_at
     group by p.currency, c.exponent order by p.currency collate "C";
end
$$;

-- The chart of accounts of the day's exports. Codes never change: accounting systems map them. A clearing account's code is followed
-- by its provider's id.
create or replace view tekil.account_class (kind, purpose, code, name) as values
    ('system',   'bank',               '1000', 'Bank'),
    ('system',   'merchant_bank',      '1010', 'Merchant bank'),
    ('system',   'funding',            '1100', 'Funding'),
    ('system',   'account_settlement', '1150', 'Settled account payments'),
    ('system',   'clearing',           '1200', 'Clearing'),
    ('system',   'reserve',            '1300', 'Provider reserves'),
    ('system',   'receivable',         '1400', 'Receivables'),
    ('customer', 'general',            '2000', 'Customer accounts'),
    ('merchant', 'general',            '2100', 'Merchant accounts'),
    ('merchant', 'collection',         '2200', 'Merchant collections'),
    ('system',   'other_traffic',      '2500', 'Other systems'),
    ('system',   'loans',              '2600', 'Provider loans'),
    ('system',   'suspense',           '2900', 'Suspense'),
    ('system',   'opening',            '3000', 'Opening balances'),
    ('system',   'paid_out',           '3100', 'Paid out to merchants'),
    ('system',   'fees',               '6000', 'Provider fees'),
    ('system',   'adjustments',        '6100', 'Provider adjustments'),
    ('system',   'exchange',           '6200', 'Exchange and rounding'),
    ('system',   'loss',               '6900', 'Losses');

-- Ledger entries with their posting kind, account code and true time. These are looked up by key, so that a period
-- costs only its own entries.
create or replace view tekil.coded_entry as
select e.transaction_id, e.line, e.account_id, e.amount_minor, e.currency, e.posted_at, t.kind, t.operation_id,
       concat_ws('-', coalesce(c.code, '9999'), a.provider_id) as account_code,
       coalesce(t.recorded_at, e.posted_at) as recorded_at, t.is_void
  from tekil.ledger_entry e
 cross join lateral (select x.operation_id, x.recorded_at, x.kind = 'void' as is_void,
                            case x.kind when 'void' then tekil.voided_kind(x.transaction_id) else x.kind end as kind
                       from tekil.ledger_transaction x where x.transaction_id = e.transaction_id offset 0) t
 cross join lateral (select x.kind, x.purpose, x.provider_id from tekil.account x where x.account_id = e.account_id offset 0) a
  left join tekil.account_class c on (c.kind, c.purpose) = (a.kind, a.purpose);

-- The documents behind each ledger transaction. `reference` is a withdrawal's, a transfer's, a journal entry's voucher or a voided file.
create or replace view tekil.posting_source as
select t.transaction_id,
       coalesce(s.source_date, (select d.source_date from tekil.dispute_posting d where t.kind <> 'charge' and d.transaction_id = t.transaction_id),
                (select b.source_date from tekil.case_booking b
                  where t.kind <> 'charge' and b.transaction_id = t.transaction_id))
           as source_date, p.invoice_id, s.reference as payout,
       (select m.name from tekil.merchant m where m.merchant_id = coalesce(s.merchant_id, p.merchant_id, w.merchant_id, r.merchant_id)) as merchant,
       (select v.name from tekil.provider v where v.provider_id = coalesce(s.provider_id, p.provider_id, w.provider_id)) as provider,
       coalesce(w.reference, r.reference, t.description) as reference
  from tekil.ledger_transaction t
  left join lateral (select * from tekil.settlement_posting x where t.kind <> 'charge' and x.transaction_id = t.transaction_id offset 0) s on true
  left join lateral (select * from tekil.payment x where x.operation_id = coalesce(t.operation_id, s.payment_id) offset 0) p on true
  left join lateral (select * from tekil.withdrawal x where t.operation_id is null and x.withdrawal_id = coalesce(s.withdrawal_id, (
                         select n.withdrawal_id from tekil.withdrawal_posting n where n.transaction_id = t.transaction_id)) offset 0) w on true
  left join lateral (select * from tekil.merchant_transfer x where t.kind = 'transfer' and x.transfer_id = t.transaction_id offset 0) r on true;

-- What the exports call a kind of posting.
create or replace function tekil.posting_title(kind text) returns text
    language sql immutable parallel safe
    return case kind when 'reversal' then 'refund' else replace(kind, '_', ' ') end;
