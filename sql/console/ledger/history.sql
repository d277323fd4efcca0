-- An account's available and reserved money over a period, for a chart, and the period's totals. Without an end, the period includes
-- everything that is committed. The chart's values are capped at 4e18, so that their sum fits 64 bits.
select h.at_us, greatest(least(h.available_minor, 4e18), -4e18)::bigint, greatest(least(h.reserved_minor, 4e18), 0)::bigint,
       (sum(h.in_minor) over ())::text, (sum(h.out_minor) over ())::text, h.is_cut
  from console.account_series(:account_id::bigint, to_timestamp(:from::bigint),
                              coalesce(to_timestamp(nullif(:until::bigint, 0)), clock_timestamp())) h
 order by h.at_us
