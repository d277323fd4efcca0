-- The evidence about double charges, newest first.
select f.finding, f.status, f.link, f.reference, f.amount_minor, f.currency, f.exponent, f.at_us, f.times, f.other_reference, f.other_at_us
  from console.customer_findings(:anchor) f order by f.at_us desc, f.link
