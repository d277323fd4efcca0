-- How many payments, refunds and withdrawals are unknown: the badge of the rail. A withdrawal in transit needs nobody.
select coalesce(sum(n.payments), 0)::bigint + (select count(*) from console.unknown_refund)
       + (select count(*) from console.unknown_withdrawal w where not w.is_in_transit)
  from console.payment_count n where n.status = 'Unknown'
