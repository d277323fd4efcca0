-- One open clearing item, once for each kind of item in its account, with that kind's sum and the account's.
with items as materialized (select * from console.clearing_item)
select i.kind, i.amount_minor, i.currency, i.exponent, i.provider, i.reference, i.since_us, coalesce('file/' || i.file_id, i.subject),
       s.kind, s.amount_minor, sum(s.amount_minor) over ()::bigint
  from items i
 cross join lateral (select o.kind, sum(o.amount_minor)::bigint as amount_minor
                       from items o where o.provider = i.provider and o.currency = i.currency group by o.kind) s
 where i.item_id = :item_id::text
 order by abs(s.amount_minor) desc, s.kind
