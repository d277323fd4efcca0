-- An account's available and reserved money over time, for a chart. Values beyond 64 bits are capped.
select h.at_us, greatest(least(h.available_minor, 9e18), -9e18)::bigint, greatest(least(h.reserved_minor, 9e18), 0)::bigint
  from console.account_history(:account_id::bigint) h order by h.at_us
