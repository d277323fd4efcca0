-- The operations that are open now, by box, provider and currency, and the microseconds that this took.
select o.node, o.provider, o.currency, o.exponent, o.operations, o.amount_minor, (extract(epoch from o.oldest_at) * 1000000)::bigint,
       (extract(epoch from clock_timestamp() - statement_timestamp()) * 1000000)::bigint
  from console.open_flow() o
