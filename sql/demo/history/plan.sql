-- Plans about $2 payments over the 30 days before $1, an outage of oldbank from $3 to $4, and the tagged payments.
-- $5 to $8 describe the customers. The numbers come from hashes, so every demo tells the same story.
with customer as (
    select c.*
      from unnest($5::bigint[], $6::text[], $7::text[], $8::bigint[]) with ordinality c (account_id, customer_id, currency, typical_minor, place)),
ordinary as (
    select t.at + (hashint4(s) & 1023) * interval '1 millisecond' * 200 as at, null::text as tag,
           (array['market', 'market', 'market', 'shop', 'shop', 'shop', 'bilet', 'bilet', 'kargo', 'kargo'])[1 + (hashint4(-s) & 65535) % 10] as merchant,
           hashint8(s + 1000000) & 65535 as luck
      from generate_series(2, 2 * $2::int) s
     cross join lateral (select $1::timestamptz - s * (interval '30 days' / (2 * $2::int)) as at) t
     where (hashint4(s * 7) & 65535) % 200 < pg_temp.rhythm(t.at) and t.at < $1::timestamptz - interval '7 minutes'),
wanted (at, tag, merchant, outcome) as (
    select o.at, o.tag, o.merchant,
           case when o.merchant = 'kargo' and o.at between $3::timestamptz and $4::timestamptz then 'unsent'
                when o.luck % 19 = 0 then 'declined'
                when o.merchant = 'kargo' and o.luck % 37 = 0 and o.at < $1::timestamptz - interval '1 day' then 'lost'
                else 'captured' end
      from ordinary o
    union all
    select $3::timestamptz + ($4::timestamptz - $3::timestamptz) * s / 25, 'outage ' || s, 'kargo', case when s % 3 = 0 then 'lost' else 'unsent' end
      from generate_series(1, 24) s
    union all
    select $1::timestamptz - t.age::interval, t.tag, t.merchant, t.outcome
      from (values ('24 days 03:10', 'cancelled order', 'shop', 'captured'),
                   ('18 days 12:40', 'returned duplicate', 'market', 'captured'),
                   ('15 days 02:05', 'disputed refund', 'bilet', 'captured'),
                   ('13 days 14:25', 'posted difference', 'shop', 'captured'),
                   ('11 days 01:30', 'damaged goods', 'market', 'captured'),
                   ('5 days 04:45', 'forgotten refund', 'shop', 'captured'),
                   ('3 days 14:20', 'oldest unknown', 'kargo', 'unsent'),
                   ('2 days 01:15', 'cancelled event', 'bilet', 'captured'),
                   ('1 day 12:35', 'unreferenced', 'kargo', 'lost'),
                   ('09:50', 'unknown refund', 'kargo', 'captured'),
                   ('04:35', 'unknown for hours', 'kargo', 'unsent'),
                   ('03:20', 'open difference', 'market', 'captured'),
                   ('02:55', 'in held file', 'kargo', 'lost'),
                   ('02:10', 'pending refund', 'shop', 'captured'),
                   ('01:05', 'unknown for an hour', 'kargo', 'unsent'),
                   ('00:26', 'open duplicate', 'shop', 'captured'),
                   ('00:11', 'unknown for minutes', 'kargo', 'unsent'),
                   -- Its charge window ends before the live files begin, or they would make the held file's request stale.
                   ('00:02:20', 'newest unknown', 'kargo', 'unsent')) t (age, tag, merchant, outcome)),
numbered as (select w.*, row_number() over (order by w.at, w.tag)::int as number from wanted w)
insert into plan (number, operation_id, at, merchant_id, provider_id, account_id, customer_id, currency, amount_minor, invoice_id,
    outcome, tag, latency)
select n.number, (lpad(to_hex((extract(epoch from n.at) * 1000)::bigint), 12, '0') || '7'
                  || substr(replace(gen_random_uuid()::text, '-', ''), 14))::uuid,
       n.at, m.merchant_id, m.default_provider_id, c.account_id, c.customer_id, c.currency,
       c.typical_minor / case when n.tag is null then 10 else 30 end
           * (h.a % 100 + case when n.tag is null then 5 else 40 end) * (h.b % 100 + case when n.tag is null then 10 else 40 end) / 3200 * 10,
       case when h.a % 3 = 0 then 'FTR-' || to_char(n.at, 'YYYY-') else '' end || 100000 + n.number, n.outcome, n.tag,
       case when n.outcome in ('lost', 'unsent') then 700 when n.merchant = 'kargo' and h.b % 23 = 0 then 1400
            else 10 + h.b % 60 + h.a % 4 / 3 * 280 end * interval '1 millisecond'
  from numbered n
 cross join lateral (select hashtext('a' || coalesce(n.tag, n.number::text)) & 65535 as a,
                            hashtext('b' || coalesce(n.tag, n.number::text)) & 65535 as b,
                            hashtext('c' || coalesce(n.tag, n.number::text)) & 65535 as c) h
  join tekil.merchant m on m.name = n.merchant
  -- The first forty customers pay in lira and have enough money.
  join customer c on c.place = 1 + h.c % case when n.tag is null then cardinality($5::bigint[]) else 40 end
