-- The payouts behind the period report's money in transit.
select t.reference, t.provider, t.sent_on::text as sent_on, t.pays_on::text as pays_on, t.amount_minor, t.currency,
       t.exponent
  from console.payouts_in_transit(:account_id::bigint, :last_day::date) t
 order by t.pays_on, t.reference, t.payout_id
 limit :limit
