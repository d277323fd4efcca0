-- Resolves the defaults of new requests, and claims the keys of those that may be executed. operations.read_back explains the rest.
-- Nothing is claimed for the providers in :closed_providers: this engine takes on no new work for them at present.
-- It is null for requests that are written again after lost commits, which a pause does not stop either.
-- A token payment (:method) or a checkout (:checkout) has no payer. :features lists the features that a generic provider must have.
-- :refusing_kinds lists, for each request, the provider kinds that cannot take it.
-- An operation on an existing payment (:payment) has that payment's account and provider, which need no check.
-- A withdrawal's account is checked by its accept.
-- offset 0: what a request needs is looked up by key for each, however small the tables looked when this was planned.
-- parameters: merchant[] key[] id[] hash[] account[] provider[] customer[] type[] invoice[] is_number[] amount[] currency[]
-- parameters: description[] hash_version instance lease closed_providers method[] buyer[] credit_account[] refusing_kinds[] kind[]
-- parameters: payment[] checkout[] features[] destination[] metadata[]
select * from tekil.claim_keys(array(
select row (i.merchant_id, i.idempotency_key, i.operation_id, i.kind, i.payment_id, :hash_version::smallint, i.request_hash,
            case when i.kind = 'withdrawal' then i.account_id when not t.by_card then w.account_id end,
            v.provider_id, i.customer_id, i.payment_type, i.invoice_id,
            i.invoice_is_number, i.amount_minor, i.currency, i.description, i.payment_method, i.buyer, i.credit_account_id,
            i.checkout, i.destination, i.metadata)::tekil.claim_row
  from unnest(:merchant::bigint[], :key::text[], :id::uuid[], :hash::bytea[], :account::bigint[], :provider::text[], :customer::text[],
    :type::text[], :invoice::text[],
              :is_number::boolean[], :amount::bigint[], :currency::text[], :description::text[], :method::text[], :buyer::text[],
              :credit_account::bigint[], :refusing_kinds::text[],
              :kind::text[], :payment::uuid[], :checkout::text[], :features::text[], :destination::text[], :metadata::text[])
       as i (merchant_id, idempotency_key, operation_id, request_hash, account_id, provider_name, customer_id, payment_type, invoice_id,
             invoice_is_number, amount_minor, currency, description, payment_method, buyer, credit_account_id, refusing_kinds,
             kind, payment_id, checkout, features, destination, metadata)
  cross join lateral (select coalesce(i.payment_method, i.checkout) is not null as by_card) t
  cross join lateral (select * from tekil.merchant x where x.merchant_id = i.merchant_id and not x.disabled offset 0) m
  cross join lateral (
       select case when not t.by_card then coalesce(i.account_id, m.default_account_id)
                   else i.credit_account_id end as account_id) w
  left join lateral (
       select x.account_id, x.is_wallet
         from tekil.merchant_account g cross join lateral tekil.account_row(g.account_id) x
        where g.merchant_id = i.merchant_id and g.account_id = w.account_id
          and x.kind <> 'system' and x.status = 'open' and x.currency = i.currency offset 0) a on true
  cross join lateral (
       select x.provider_id, x.kind, x.disabled, x.features from tekil.provider x
        where x.provider_id = case when i.provider_name is null then m.default_provider_id
            else (select n.provider_id from tekil.provider n where n.name = i.provider_name) end offset 0) v
 where (:closed_providers::bigint[] is null
        or v.provider_id <> all (:closed_providers::bigint[])
           and (i.kind not in ('refund', 'withdrawal') or not exists (select from tekil.outgoing_pause p where p.only_row)))
   and (v.kind = any (string_to_array(i.refusing_kinds, ','))) is not true
   and (i.payment_id is not null
        or not v.disabled
           and (i.features is null or v.kind <> 'generic' or v.features @> string_to_array(i.features, ','))
           and case when v.provider_id = m.default_provider_id or v.kind = 'internal' then true
                    else tekil.may_use_provider(i.merchant_id, v.provider_id) end
           and case when i.kind = 'withdrawal' then m.withdrawals_allowed
                    else (m.amount_limit is null or i.amount_minor <= m.amount_limit
                              * 10::numeric ^ (select x.exponent from tekil.currency x where x.code = i.currency))
                         and a.account_id is not distinct from w.account_id
                         and (t.by_card or not a.is_wallet or v.kind = 'internal') end)
), :instance::uuid, :lease::interval)
