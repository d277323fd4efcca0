-- What each key was used for; a row of nulls if it is unused. See tekil.operation_by_key.
-- parameters: merchant[] key[] list[]
select o.list, o.kind, o.status, o.location, o.body, o.refunded_amount, o.id
  from unnest(:merchant::bigint[], :key::text[], :list::text[]) with ordinality i (merchant, key, list)
  left join tekil.operation_by_key(i.merchant, i.key, i.list) o on true
 order by i.ordinality
