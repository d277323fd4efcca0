-- Two-step payments.

-- name: end_overdue
-- See tekil.end_overdue_stages. The second column lists the payments that it may have made Unknown.
select tekil.end_overdue_stages($1::int, $2::uuid),
       array(select s.payment_id from (select x.payment_id, x.doubt from tekil.staged_payment x
                                        where x.overdue_at <= now() + interval '1 second'
                                        order by x.overdue_at limit $1::int) s
              where s.doubt is null)

-- name: overdue_unknown
-- Those of the payments $1 that are Unknown because their page or hold is overdue.
select o.operation_id, o.merchant_id, o.merchant_key, o.provider_id, o.kind, s.doubt
  from unnest($1::text::uuid[]) i (id)
 cross join lateral (select * from tekil.staged_payment x where x.payment_id = i.id offset 0) s
 cross join lateral (select * from tekil.payment_step x where x.operation_id = i.id offset 0) o
 where s.doubt in ('page_overdue', 'hold_overdue')

-- name: customer_returned
-- The stored return URL of a checkout; none after an erasure. The page's own token ($2) prompts an inquiry, at most every three seconds.
with prompted as (
    update tekil.staged_payment s set returned_at = clock_timestamp()
     where s.payment_id = $1 and s.reached <> 'Completed' and (s.returned_at > clock_timestamp() - interval '3 seconds') is not true
       and exists (select from tekil.payment_step o where o.operation_id = $1 and o.kind = 'checkout' and o.provider_reference = $2)
    returning s.payment_id)
select s.return_url, (select tekil.prompt_inquiry(p.payment_id)::text from prompted p)
  from tekil.staged_payment s
 where s.payment_id = $1 and s.return_url <> ''

-- name: checkout_providers
-- The settings of a checkout's provider: the named one, or else the merchant's default and then its fallback, if that can be used.
-- Customers return to a provider's public URL, or else to the origin at which the merchant reached the engine. In a named cell, the
-- path routes to that cell.
-- parameters: merchant[] provider[] origin[] is_manual[]
select v.provider_id, v.name, tekil.adapter_name(v.kind, v.protocol),
       nullif(coalesce(v.public_url, i.origin), '') || c.path as url, v.payment_methods,
       f.provider_id, f.name, tekil.adapter_name(f.kind, f.protocol),
       nullif(coalesce(f.public_url, i.origin), '') || c.path as fallback_url, f.payment_methods
  from unnest(:merchant::bigint[], :provider::text[], :origin::text[], :is_manual::boolean[]) with ordinality i (merchant, provider, origin, is_manual)
 cross join (select coalesce((select '/cells/' || x.name from tekil.cell x), '') as path) c
  left join tekil.merchant m on m.merchant_id = i.merchant and i.provider is null
  left join tekil.provider v on v.provider_id = coalesce(m.default_provider_id, (select n.provider_id from tekil.provider n where n.name = i.provider))
  left join tekil.provider f on f.provider_id = m.fallback_provider_id and v.provider_id is not null and not f.disabled
        and (f.kind <> 'generic' or 'checkout' = any (f.features) and (not i.is_manual or 'authorize' = any (f.features)))
        and tekil.may_use_provider(i.merchant, f.provider_id)
 order by i.ordinality

-- name: take_inquiries
-- See tekil.take_inquiries.
select i.*, (s.reached = 'Authorized') is true as is_held, s.offers_instalments is true as offers_instalments
  from tekil.take_inquiries($1::bigint[]) i
  left join lateral (select * from tekil.staged_payment x where x.payment_id = i.operation_id offset 0) s on true
