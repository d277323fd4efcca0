-- Each provider's p95 in thousandths of a millisecond, and the end of the time that its files cover.
select f.provider, (f.p95 * 1000)::bigint, (extract(epoch from f.covered_to) * 1000000)::bigint
  from console.provider_figures(to_timestamp(:since::bigint), to_timestamp(:until::bigint)) f
