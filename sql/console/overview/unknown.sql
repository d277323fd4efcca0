-- How many payments and refunds are unknown: the badge of the rail.
select coalesce(sum(n.payments), 0)::bigint + (select count(*) from console.unknown_refund)
  from console.payment_count n where n.status = 'Unknown'
