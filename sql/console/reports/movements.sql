-- Per day, merchant and currency: the transfers and withdrawals that were posted, the returns, and how many failed. Each counts on the
-- day on which it ended or was returned, as in the ledger.
select (:first_day::date + width_bucket(f.at_us, :day_starts::bigint[]) - 1)::text as day, p.merchant, p.currency, p.exponent,
       count(*) filter (where f.what = 'transfer'), coalesce(sum(p.amount_minor) filter (where f.what = 'transfer'), 0)::bigint,
       count(*) filter (where f.what = 'withdrawal'), coalesce(sum(p.amount_minor) filter (where f.what = 'withdrawal'), 0)::bigint,
       count(*) filter (where f.what = 'return'), coalesce(sum(p.amount_minor) filter (where f.what = 'return'), 0)::bigint,
       count(*) filter (where f.what = 'failure')
  from console.movement p
 cross join lateral (values (case p.status when 'Failed' then 'failure' else p.kind end, p.completed_us),
                            ('return', case p.status when 'Returned' then p.returned_us end)) f (what, at_us)
 where f.at_us >= :from_us::bigint and f.at_us < :until_us::bigint
 group by 1, 2, 3, 4
 order by 1, 2, 3
 limit :limit
