-- The entries behind a figure of the period report, or behind all of them.
select e.day::text as day, e.recorded_us, e.kind, e.transaction_id::text as transaction_id,
       coalesce(e.invoice_id, e.reference) as reference, e.payout, e.amount_minor, e.currency, e.exponent
  from console.figure_entries(:account_id::bigint, :figure::text, :first_day::date, :last_day::date, :limit::bigint) e
