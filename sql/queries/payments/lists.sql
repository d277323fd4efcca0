-- The merchant API's lists.

-- name: page
-- A page of the list $1 of the merchant $2 with the filters $3, after the item $4; see tekil.list_page and listOf(). $5 is the
-- cursor's time in microseconds. Without it, it is the item's, and no row means that the item is not the merchant's.
with after as materialized (
    select coalesce(timestamptz 'epoch' + interval '1 us' * $5::bigint,
                    (select i.created_at from (select * from tekil.listed_item x where x.list = $1 and x.id = $4::uuid limit 1) i
                      where i.merchant_id = $2)) as at),
page as materialized (
    select l.* from after a, tekil.list_page($1, $2, $3::jsonb, a.at, $4, $6::int, $7::int) with ordinality l)
select tekil.versioned_json($2, j.body),
       nullif(concat_ws('.', p.id, case when $7 is not null then (extract(epoch from p.created_at) * 1000000)::bigint end), ''),
       j.refunded_amount
  from after a
  left join page p on true
  left join tekil.items_json($1, $2, array(select x.id from page x where x.id is not null)) j on j.id = p.id
 where $4 is null or a.at is not null
 order by p.ordinality

-- name: by_key
-- What each key was used for; a row of nulls if it is unused. See tekil.operation_by_key.
-- parameters: merchant[] key[] list[]
select o.list, o.kind, o.status, o.location, o.body, o.refunded_amount, o.id
  from unnest(:merchant::bigint[], :key::text[], :list::text[]) with ordinality i (merchant, key, list)
  left join tekil.operation_by_key(i.merchant, i.key, i.list) o on true
 order by i.ordinality
