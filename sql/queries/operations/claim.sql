-- Resolves the defaults of new requests, and claims the keys of those that may be executed. operations.read_back explains the rest.
-- Nothing is claimed for the providers in :closed_providers: this engine takes on no new work for them at present.
-- It is null for requests that are written again after lost commits, which a pause does not stop either.
-- A token payment (:method) or a checkout (:checkout) has no payer. :features lists the features that a generic provider must have.
-- :refusing_kinds lists, for each request, the provider kinds that cannot take it, and the ids of providers that have throttled its kind.
-- An operation on an existing payment (:payment) has that payment's account and provider, which need no check.
-- A withdrawal's account is checked by its accept.
-- Requests with the same route share the merchant's and provider's checks.
-- The arrays are unnested in the select list, because in FROM each would get a tuple store.
-- offset 0: lookups go by key, however small the tables looked when this was planned.
-- parameters: merchant[] key[] id[] hash[] account[] provider[] customer[] type[] invoice[] is_number[] amount[] currency[]
-- parameters: description[] hash_version instance lease closed_providers method[] buyer[] credit_account[] refusing_kinds[] kind[]
-- parameters: payment[] checkout[] features[] destination[] metadata[]
with request as (
    select unnest(:merchant::bigint[]) as merchant_id, unnest(:provider::text[]) as provider_name, unnest(:currency::text[]) as currency,
           unnest(:kind::text[]) as kind, unnest(:features::text[]) as features, unnest(:refusing_kinds::text[]) as refusing_kinds,
           unnest(:payment::uuid[]) is not null as has_payment,
           row (unnest(:merchant), unnest(:key::text[]), unnest(:id::uuid[]), null, unnest(:payment), null, unnest(:hash::bytea[]),
                unnest(:account::bigint[]), null, unnest(:customer::text[]), unnest(:type::text[]), unnest(:invoice::text[]),
                unnest(:is_number::boolean[]), unnest(:amount::bigint[]), null, unnest(:description::text[]), unnest(:method::text[]),
                unnest(:buyer::text[]), unnest(:credit_account::bigint[]), unnest(:checkout::text[]), unnest(:destination::text[]),
                unnest(:metadata::text[]))::tekil.claim_row as claim),
route as (
    select i.merchant_id, i.provider_name, i.currency, i.kind, i.features, i.refusing_kinds, i.has_payment, array_agg(i.claim) as claims
      from request i group by 1, 2, 3, 4, 5, 6, 7),
allowed as (
    select i.claims, i.kind, i.currency, m.default_account_id, v.provider_id, v.kind = 'internal' as takes_wallets,
           case when m.amount_limit is not null
                then m.amount_limit * 10::numeric ^ (select x.exponent from tekil.currency x where x.code = i.currency) end as limit_minor
      from route i
      cross join lateral (
           select x.default_account_id, x.default_provider_id, x.amount_limit, x.withdrawals_allowed from tekil.merchant x
            where x.merchant_id = i.merchant_id and not x.disabled offset 0) m
      cross join lateral (
           select x.provider_id, x.kind, x.disabled, x.features from tekil.provider x
            where x.provider_id = case when i.provider_name is null then m.default_provider_id
                else (select n.provider_id from tekil.provider n where n.name = i.provider_name) end offset 0) v
     where (:closed_providers::bigint[] is null
            or v.provider_id <> all (:closed_providers::bigint[])
               and (i.kind not in ('refund', 'withdrawal') or not exists (select from tekil.outgoing_pause p where p.only_row)))
       and (array[v.kind, v.provider_id::text] && string_to_array(i.refusing_kinds, ',')) is not true
       and (i.has_payment
            or not v.disabled and (i.kind <> 'withdrawal' or m.withdrawals_allowed)
               and (i.features is null or v.kind <> 'generic' or v.features @> string_to_array(i.features, ','))
               and case when v.provider_id = m.default_provider_id or v.kind = 'internal' then true
                        else tekil.may_use_provider(i.merchant_id, v.provider_id) end)
    offset 0)
select * from tekil.claim_keys(array(
    select row (c.merchant_id, c.idempotency_key, c.operation_id, r.kind, c.payment_id, :hash_version::smallint, c.request_hash,
                case when r.kind = 'withdrawal' then c.account_id when not t.by_card then w.account_id end,
                r.provider_id, c.customer_id, c.payment_type, c.invoice_id, c.invoice_is_number, c.amount_minor, r.currency, c.description,
                c.payment_method, c.buyer, c.credit_account_id, c.checkout, c.destination, c.metadata)::tekil.claim_row
      from allowed r, unnest(r.claims) c, lateral (select coalesce(c.payment_method, c.checkout) is not null as by_card) t,
           lateral (select case when t.by_card then c.credit_account_id else coalesce(c.account_id, r.default_account_id) end as account_id) w
     where c.payment_id is not null or r.kind = 'withdrawal'
        or (r.limit_minor is null or c.amount_minor <= r.limit_minor)
           and (t.by_card and w.account_id is null
                or (select a.kind <> 'system' and a.status = 'open' and a.currency = r.currency
                           and (t.by_card or not a.is_wallet or r.takes_wallets)
                      from tekil.merchant_account g, tekil.account_row(g.account_id) a
                     where g.merchant_id = c.merchant_id and g.account_id = w.account_id))
), :instance::uuid, :lease::interval)
