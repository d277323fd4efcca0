-- Why each request was not claimed. It is a statement of its own, because a claim's snapshot misses the record that it waited for.
-- The verdict is that of the key's first request (mismatch | expired | replay | duplicate), or else the first failed check.
-- Where the request's record has lost its hash or is gone for good, tekil.earlier_result decides.
-- :account is the payer or the credited account, and 0 if the request has neither. A withdrawal that awaits approval repeats its 202.
-- parameters: merchant[] key[] account[] provider[] amount[] currency[] invoice[] payment[] hash[] hash_version by_card[] features[]
-- parameters: kind[] type[]
select case when r.operation_id is null and m.merchant_id is null then 'merchant_disabled'
            when e.operation_id is not null then 'expired'
            when p.operation_id is not null then 'mismatch'
            when r.operation_id is not null then
                 case when (r.hash_version, r.request_hash) = (:hash_version::smallint, i.request_hash)
                      then case when h.body is null then r.on_repeat else 'replay' end else 'mismatch' end
            when k.refusal is not null then 'key_refused'
            when i.payment_id is not null then null
            when i.features = 'withdraw' and not m.withdrawals_allowed then 'withdrawals_off'
            when coalesce(i.account_id, m.default_account_id) is null then 'no_payer'
            when i.account_id is distinct from 0 and a.account_id is null then 'no_account'
            when a.currency <> i.currency then 'other_currency'
            when v.provider_id is null then 'no_provider'
            when not tekil.may_use_provider(i.merchant_id, v.provider_id) then 'foreign_provider'
            when v.kind = 'generic' and not v.features @> string_to_array(i.features, ',') then 'no_feature'
            when a.is_wallet and not i.has_token and v.kind <> 'internal' then 'wallet'
            when i.amount_minor > m.amount_limit * 10::numeric ^ c.exponent and i.features is distinct from 'withdraw' then 'above_limit'
            when v.disabled then 'provider_disabled' end,
       case when e.operation_id is null then r.operation_id end, coalesce(e.operation_id, p.operation_id),
       coalesce(k.refusal, nullif(a.currency, i.currency),
                (select min(f) from string_to_table(i.features, ',') f where f <> all (v.features))),
       v.kind, coalesce(r.response_status, h.status), coalesce(r.response_body, h.body),
       r.status, coalesce(r.provider_id, v.provider_id), (extract(epoch from r.locked_until - clock_timestamp()) * 1000)::bigint,
       (extract(epoch from clock_timestamp() - r.created_at) * 1000)::bigint, r.lease_holder is not null,
       exists (select from tekil.outgoing_pause x where x.only_row)
  from unnest(:merchant::bigint[], :key::text[], :account::bigint[], :provider::text[], :amount::bigint[], :currency::text[],
    :invoice::text[], :payment::uuid[], :hash::bytea[],
              :by_card::boolean[], :features::text[], :kind::text[], :type::text[]) with ordinality
       as i (merchant_id, idempotency_key, account_id, provider_name, amount_minor, currency, invoice_id, payment_id, request_hash,
             has_token, features, kind, payment_type, ord)
  left join tekil.key_response_of(i.merchant_id, i.idempotency_key) r on true
  left join lateral (select 202::smallint as status, tekil.withdrawal_json(w) as body from tekil.withdrawal w
                      where r.kind = 'withdrawal' and w.withdrawal_id = r.operation_id and w.approval = 'pending' offset 0) h on true
  cross join lateral (select case when r.operation_id is null then tekil.key_refusal(i.idempotency_key) end as refusal offset 0) k
  left join lateral (select tekil.earlier_result(i.merchant_id, i.idempotency_key, i.kind, i.payment_id, i.invoice_id, i.payment_type,
                                                 i.amount_minor, i.currency) as operation_id
                      where r.request_hash is distinct from i.request_hash offset 0) e
         on r.hash_version = 0 or e.operation_id is distinct from r.operation_id
  left join lateral (select x.operation_id
                       from (select * from tekil.payment_by_key y where y.idempotency_key = i.idempotency_key offset 0) x
                      where k.refusal is not null and x.merchant_id = i.merchant_id
                      order by x.created_at desc limit 1) p on true
  left join tekil.merchant m on m.merchant_id = i.merchant_id and not m.disabled
  left join tekil.merchant_account g on g.merchant_id = i.merchant_id
        and g.account_id = coalesce(i.account_id, m.default_account_id)
  left join tekil.account a on a.account_id = g.account_id and a.kind <> 'system' and a.status = 'open'
  left join tekil.currency c on c.code = i.currency
  left join tekil.provider v on case when i.provider_name is null then v.provider_id = m.default_provider_id
                                     else v.name = i.provider_name end
 order by i.ord
