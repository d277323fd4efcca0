-- The period report, and what lies behind its figures. See books/period_report.sql.

-- The providers and merchants that a report can be about.
create view console.report_owner as
select 'provider' as kind, v.provider_id as owner_id, v.name from tekil.provider v
union all
select 'merchant', m.merchant_id, m.name from tekil.merchant m;
grant select on console.report_owner to tekil_support, tekil_auditor, tekil_admin;

-- The figures of a provider or a merchant, for each of its currencies. `kind` and `owner_id` are those of
-- console.report_owner. For `in_transit`, `entries` counts payouts.
create function console.period_report(kind text, owner_id bigint, first_day date, last_day date)
    returns table (account_id bigint, currency text, exponent int, place int, figure text, entries bigint,
                   amount_minor numeric)
    language sql stable security definer rows 40
    set search_path = pg_catalog
    set jit = off
as $$
    select r.account_id, a.currency, c.exponent::int, r.place, r.figure, r.entries, r.amount_minor
      from tekil.period_report(
               array(select x.account_id from tekil.report_account x
                      where period_report.kind = 'provider' and x.provider_id = owner_id
                         or period_report.kind = 'merchant' and x.merchant_id = owner_id), first_day, last_day) r
     cross join lateral (select x.currency from tekil.account x where x.account_id = r.account_id offset 0) a
      join tekil.currency c on c.code = a.currency
     order by a.currency collate "C", r.place
$$;
grant execute on function console.period_report to tekil_support, tekil_auditor, tekil_admin;

-- The first `most` entries behind a figure of console.period_report, in order and with its signs. Null stands for
-- every figure, or for no limit. `recorded_us` is the true time of a posting, which may follow its ledger day.
create function console.figure_entries(account bigint, of_figure text, first_day date, last_day date, most bigint)
    returns table (day date, recorded_us bigint, kind text, transaction_id uuid, invoice_id text, payout text,
                   reference text, amount_minor bigint, currency text, exponent int)
    language sql stable security definer rows 100
    set search_path = pg_catalog
    set enable_seqscan = off
    set jit = off
as $$
    select first_day - 1 + width_bucket(e.posted_at, array(
               select tekil.day_begins(first_day + n) from generate_series(0, last_day - first_day) n order by n)),
           (extract(epoch from e.recorded_at) * 1000000)::bigint, e.kind, e.transaction_id, s.invoice_id, s.payout,
           s.reference, a.sign * e.amount_minor, a.currency, c.exponent::int
      from tekil.report_account a join tekil.currency c on c.code = a.currency,
           tekil.figure_entries(account, of_figure, first_day, last_day, most) with ordinality e,
           lateral (select x.invoice_id, x.payout, x.reference from tekil.posting_source x
                     where x.transaction_id = e.transaction_id offset 0) s
     where a.account_id = account order by e.ordinality
$$;
grant execute on function console.figure_entries to tekil_support, tekil_auditor, tekil_admin;

-- The payouts behind an account's figure `in_transit` at the end of a day.
create function console.payouts_in_transit(account bigint, of_day date)
    returns table (payout_id uuid, provider text, reference text, sent_on date, pays_on date, amount_minor bigint,
                   currency text, exponent int)
    language sql stable security definer rows 5
    set search_path = pg_catalog
as $$
    select t.payout_id, v.name, t.reference, t.sent_on, t.pays_on, t.amount_minor, t.currency, c.exponent::int
      from tekil.report_account a
      join tekil.payouts_in_transit(of_day) t
        on t.currency = a.currency and (t.provider_id = a.provider_id or t.merchant_id = a.merchant_id)
      join tekil.provider v on v.provider_id = t.provider_id
      join tekil.currency c on c.code = t.currency
     where a.account_id = account
$$;
grant execute on function console.payouts_in_transit to tekil_support, tekil_auditor, tekil_admin;
