-- The period report of a provider or a merchant, with the main currency first. The rarer figures are left out where
-- they have no entries.
select r.figure, r.entries, r.amount_minor::bigint as amount_minor, r.currency, r.exponent, r.account_id
  from console.period_report(:owner_kind::text, :owner_id::bigint, :first_day::date, :last_day::date) r
 where r.entries > 0
    or r.figure not in ('withdrawals', 'transfers', 'funding', 'other_traffic', 'adjustments', 'debts', 'voids')
 order by r.currency <> (select console.main_currency()), r.currency, r.place
 limit :limit
