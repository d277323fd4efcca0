-- Plans the payments before $1: about $2 in the 30 days until $9, an outage of oldbank from $3 to $4, the tagged payments, and
-- from $9 on the live traffic's rate. $5 to $8 describe the customers, and $10 and $11 the example account.
-- The numbers come from hashes, so every demo tells the same story.
with customer as (
    select c.*
      from unnest($5::bigint[], $6::text[], $7::text[], $8::bigint[]) with ordinality c (account_id, customer_id, currency, typical_minor, place)),
incident as materialized (select i.* from pg_temp.incidents($1::timestamptz) i),
month (at, seed, merchant, incident) as (
    select t.at + (hashint4(s) & 1023) * interval '200 milliseconds', s, null::text, null::text
      from generate_series(2, 2 * $2::int) s
     cross join lateral (select $9::timestamptz - s * (interval '30 days' / (2 * $2::int)) as at) t
     where (hashint4(s * 7) & 65535) % 200 < pg_temp.rhythm(t.at)
    union all
    select i.began_at + (i.ended_at - i.began_at) * s / n.payments, n.first + s, n.merchant, i.name
      from (values ('payday', 200, 20000, null), ('earlier storm', 20, 21000, 'bilet')) n (name, payments, first, merchant)
      join incident i using (name), generate_series(1, n.payments) s),
hour (at, seed, merchant, incident) as (
    select $9::timestamptz + s * interval '3 seconds' + (hashint4(s) & 65535) % 2900 * interval '1 millisecond', 100000 + s, null::text, null::text
      from generate_series(0, date_part('epoch', $1::timestamptz - $9::timestamptz)::int / 3 - 2) s
    union all
    -- The rate rises evenly to five a second, and falls again.
    select i.began_at + s * interval '1 second' + n * interval '150 milliseconds', 110000 + 6 * s + n, null, i.name
      from incident i, generate_series(0, 300) s, generate_series(1, (5 * (150 - abs(s - 150)) + (hashint4(s) & 65535) % 150) / 150) n
     where i.name = 'peak'
    union all
    select i.began_at + s * interval '2 seconds', 120000 + s, 'bilet', i.name from incident i, generate_series(1, 115) s where i.name = 'storm'),
ordinary as (
    select o.at, o.seed, o.incident, o.at >= $9::timestamptz as is_recent, hashint8(o.seed + 1000000) & 65535 as luck,
           -- No file of oldbank covers the last minute.
           coalesce(o.merchant, case when o.at > $1::timestamptz - interval '90 seconds' then 'shop' end,
                    (array['market', 'market', 'market', 'shop', 'shop', 'shop', 'bilet', 'bilet', 'kargo', 'kargo'])
                        [1 + (hashint4(-o.seed) & 65535) % 10]) as merchant
      from (select * from month union all select * from hour) o),
wanted (at, seed, merchant, outcome, incident, is_small, asked_after, tag, example_minor, invoice_id) as (
    select o.at + r.later, o.seed::text, o.merchant,
           case when o.merchant = 'kargo' and o.at between $3::timestamptz and $4::timestamptz then 'unsent'
                when o.luck % case when u.name is null then 19 else 7 end = 0 then 'declined'
                when o.merchant = 'kargo' and o.luck % 37 = 0 and o.at < $1::timestamptz - interval '7 days' then 'lost'
                else 'captured' end,
           coalesce(u.name, o.incident), o.is_recent, u.ended_at - o.at + (5 + o.luck % 70) * interval '1 second', null::text, null::bigint,
           case when o.luck % 3 = 0 then 'FTR-' || to_char(o.at, 'YYYY-') else '' end || 100000 + o.seed
      from ordinary o
      left join incident u on u.name = 'outage' and o.merchant <> 'kargo' and o.at between u.began_at and u.ended_at
      -- Some invoices are sent again under a new key.
      join (values (interval '0'), ('900 milliseconds')) r (later) on r.later = '0' or o.is_recent and o.luck % 100 = 1 and o.luck % 19 > 0
    union all
    select $3::timestamptz + ($4::timestamptz - $3::timestamptz) * s / 25, 'outage ' || s, 'kargo',
           case when s % 3 = 0 then 'lost' else 'unsent' end, null, false, null, 'outage ' || s, null, (90000 + s)::text
      from generate_series(1, 24) s
    union all
    select $1::timestamptz - t.age::interval, t.tag, t.merchant, t.outcome, null, false,
           case t.tag when 'lost response' then interval '31 seconds' end, t.tag, t.example_minor, t.invoice_id::text
      from (values ('27 days 05:20', 'example 1', 'shop', 'captured', 48000, 45118),
                   ('24 days 08:45', 'example 2', 'bilet', 'captured', 75000, 45402),
                   ('24 days 03:10', 'cancelled order', 'shop', 'captured', null, 45410),
                   ('18 days 12:40', 'returned duplicate', 'market', 'captured', null, 45577),
                   ('17 days 04:10', 'example refund', 'shop', 'captured', 100000, 45655),
                   ('15 days 02:05', 'disputed refund', 'bilet', 'captured', null, 45690),
                   ('13 days 14:25', 'posted difference', 'shop', 'captured', null, 45724),
                   ('11 days 01:30', 'damaged goods', 'market', 'captured', null, 45763),
                   ('8 days 03:40', 'example 3', 'kargo', 'captured', 55880, 45801),
                   ('5 days 04:45', 'forgotten refund', 'shop', 'captured', null, 45860),
                   ('2 days 01:15', 'cancelled event', 'bilet', 'captured', null, 45921),
                   ('09:50', 'unknown refund', 'kargo', 'captured', null, 45968),
                   ('08:20', 'open duplicate', 'shop', 'captured', null, 45970),
                   -- Just before the banks' latest cut-off can be.
                   ('07:10', 'unreferenced', 'kargo', 'lost', 107870, 45973),
                   ('04:35', 'unknown for hours', 'kargo', 'unsent', null, 45974),
                   ('03:20', 'open difference', 'market', 'captured', null, 45975),
                   ('02:55', 'in held file', 'kargo', 'lost', null, 45977),
                   ('02:10', 'pending refund', 'shop', 'captured', null, 45978),
                   ('01:10', 'unknown for an hour', 'kargo', 'unsent', null, 45980),
                   ('00:21', 'lost response', 'bilet', 'captured', 100000, 45982),
                   ('00:08', 'unknown for minutes', 'kargo', 'unsent', null, 45985),
                   -- Its charge window ends before the live files begin, or they would make the held file's request stale.
                   ('00:02:20', 'newest unknown', 'kargo', 'unsent', null, 45987)) t (age, tag, merchant, outcome, example_minor, invoice_id))
insert into plan (number, operation_id, at, merchant_id, provider_id, account_id, customer_id, currency, amount_minor, invoice_id,
    outcome, tag, incident, latency, asked_after)
select row_number() over (order by w.at, w.seed), pg_temp.id_at(w.at), w.at, m.merchant_id, m.default_provider_id,
       case when w.example_minor is null then c.account_id else $10::bigint end,
       case when w.example_minor is null then c.customer_id else $11::text end, c.currency,
       case when w.is_small then c.typical_minor / 100 * (15 + h.a % 80) * (20 + h.b % 80) / 3200
            when w.tag is null then c.typical_minor / 10 * (5 + h.a % 100) * (10 + h.b % 100) / 3200 * 10
            else coalesce(w.example_minor, c.typical_minor / 30 * (40 + h.a % 100) * (40 + h.b % 100) / 3200 * 10) end,
       w.invoice_id, w.outcome, w.tag, w.incident,
       case when w.asked_after is not null then 3004 when w.outcome in ('lost', 'unsent') then 700
            when w.incident like '%storm' then 1200 + h.b % 900 when w.merchant = 'kargo' then 185 + h.b % 30
            else 65 + h.b % 30 + h.a % 10 / 7 * 290 end * interval '1 millisecond', w.asked_after
  from wanted w
 cross join lateral (select hashtext('a' || w.seed) & 65535 as a, hashtext('b' || w.seed) & 65535 as b, hashtext('c' || w.seed) & 65535 as c) h
  join tekil.merchant m on m.name = w.merchant
  -- The first customers pay in lira and have enough money.
  join customer c on c.place = 1 + h.c % case when w.tag is null then cardinality($5::bigint[]) else 39 end
