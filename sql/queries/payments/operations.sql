-- The four steps of every operation: claim, accept, attempt and finish.

-- name: claim
-- Resolves the defaults of new requests, and claims the keys of those that may be executed. See tekil.claim_keys.
-- operations.read_back explains why any other request was not claimed.
--   closed_providers  this engine takes no new work for them at present. Null for requests that are written again
--                     after lost commits, which a pause does not stop either
--   features          what a generic provider must support for the request
--   refusing_kinds    the adapters that cannot take it, and the ids of providers that have throttled its kind
--   payment           of a refund, capture or cancellation, whose account and provider need no check
-- The arrays are unnested in the select list, because in FROM each would get a tuple store.
-- offset 0: lookups go by key, however small the tables looked when this was planned.
-- parameters: merchant[] key[] id[] hash[] account[] provider[] customer[] type[] invoice[] is_number[] amount[]
-- parameters: currency[] description[] hash_version instance lease closed_providers method[] buyer[] credit_account[]
-- parameters: refusing_kinds[] kind[] payment[] checkout[] features[] destination[] metadata[]
with request as (
    select unnest(:merchant::bigint[]) as merchant_id, unnest(:provider::text[]) as provider_name,
           unnest(:currency::text[]) as currency, unnest(:kind::text[]) as kind, unnest(:features::text[]) as features,
           unnest(:refusing_kinds::text[]) as refusing_kinds, unnest(:payment::uuid[]) is not null as has_payment,
           tekil.claim_row(
               merchant_id => unnest(:merchant), idempotency_key => unnest(:key::text[]),
               operation_id => unnest(:id::uuid[]), payment_id => unnest(:payment),
               request_hash => unnest(:hash::bytea[]), account_id => unnest(:account::bigint[]),
               credit_account_id => unnest(:credit_account::bigint[]), amount_minor => unnest(:amount::bigint[]),
               customer_id => unnest(:customer::text[]), payment_type => unnest(:type::text[]),
               invoice_id => unnest(:invoice::text[]), invoice_is_number => unnest(:is_number::boolean[]),
               description => unnest(:description::text[]), metadata => unnest(:metadata::text[]),
               payment_method => unnest(:method::text[]), buyer => unnest(:buyer::text[]),
               checkout => unnest(:checkout::text[]), destination => unnest(:destination::text[])) as claim),
-- Requests with the same route share the checks of their merchant and provider.
route as (
    select i.merchant_id, i.provider_name, i.currency, i.kind, i.features, i.refusing_kinds, i.has_payment,
           array_agg(i.claim) as claims
      from request i group by 1, 2, 3, 4, 5, 6, 7),
allowed as (
    select i.claims, i.kind, i.currency, m.default_account_id, v.provider_id, v.kind = 'internal' as takes_wallets,
           case when m.amount_limit is not null
                then m.amount_limit * 10::numeric ^ (select x.exponent from tekil.currency x where x.code = i.currency)
           end as limit_minor
      from route i
     cross join lateral (
           select x.default_account_id, x.default_provider_id, x.amount_limit, x.withdrawals_allowed
             from tekil.merchant x where x.merchant_id = i.merchant_id and not x.disabled offset 0) m
     cross join lateral (
           select x.provider_id, x.kind, x.protocol, x.disabled, x.features from tekil.provider x
            where x.provider_id = case when i.provider_name is null then m.default_provider_id
                else (select n.provider_id from tekil.provider n where n.name = i.provider_name) end offset 0) v
     where (:closed_providers::bigint[] is null
            or v.provider_id <> all (:closed_providers::bigint[])
               and (i.kind not in ('refund', 'withdrawal')
                    or not exists (select from tekil.outgoing_pause p where p.only_row)))
       and (array[tekil.adapter_name(v.kind, v.protocol), v.provider_id::text]
            && string_to_array(i.refusing_kinds, ',')) is not true
       and (i.has_payment
            or not v.disabled and (i.kind <> 'withdrawal' or m.withdrawals_allowed)
               and (i.features is null or v.kind <> 'generic' or v.features @> string_to_array(i.features, ','))
               and case when v.provider_id = m.default_provider_id or v.kind = 'internal' then true
                        else tekil.may_use_provider(i.merchant_id, v.provider_id) end)
    offset 0)
select k.operation_id, k.provider_id, m.name, m.default_account_id from tekil.claim_keys(array(
    select tekil.claim_row(
               merchant_id => c.merchant_id, idempotency_key => c.idempotency_key, operation_id => c.operation_id,
               kind => r.kind, payment_id => c.payment_id, provider_id => r.provider_id,
               hash_version => :hash_version::smallint, request_hash => c.request_hash,
               account_id => case when r.kind = 'withdrawal' then c.account_id when not t.by_card then w.account_id end,
               credit_account_id => c.credit_account_id, amount_minor => c.amount_minor, currency => r.currency,
               customer_id => c.customer_id, payment_type => c.payment_type, invoice_id => c.invoice_id,
               invoice_is_number => c.invoice_is_number, description => c.description, metadata => c.metadata,
               payment_method => c.payment_method, buyer => c.buyer, checkout => c.checkout,
               destination => c.destination)
      from allowed r, unnest(r.claims) c,
           -- A token payment or a checkout has no payer, but may name an account to credit.
           lateral (select coalesce(c.payment_method, c.checkout) is not null as by_card) t,
           lateral (select case when t.by_card then c.credit_account_id
                                else coalesce(c.account_id, r.default_account_id) end as account_id) w
     where c.payment_id is not null or r.kind = 'withdrawal' -- its accept checks its account
        or (r.limit_minor is null or c.amount_minor <= r.limit_minor)
           and (t.by_card and w.account_id is null
                or (select a.kind <> 'system' and a.status = 'open' and a.currency = r.currency
                           and (t.by_card or not a.is_wallet or r.takes_wallets)
                      from tekil.merchant_account g, tekil.account_row(g.account_id) a
                     where g.merchant_id = c.merchant_id and g.account_id = w.account_id))
), :instance::uuid, :lease::interval) k
 cross join lateral (select x.name, x.default_account_id from tekil.merchant x
                      where x.merchant_id = (:merchant::bigint[])[array_position(:id::uuid[], k.operation_id)]
                     offset 0) m

-- name: accept_queued
-- Accepts claims, and leaves the operations $4 to a worker. See tekil.accept_and_queue.
-- The full refunds $7 first get their amounts. The accept reads that result only so that it runs second.
select a.*, (f.amounts ->> a.operation_id::text)::bigint as full_refund_minor
  from tekil.size_full_refunds($1::uuid[], $2::bigint[], nullif($7::uuid[], '{}')) f (amounts),
       tekil.accept_and_queue($1, $2, $3::uuid, $4::uuid[], $5::interval,
                              case when f.amounts is null then $6::text else 'any' end) a

-- name: accept
-- Accepts claims, and opens the first attempt of those with a request body. See tekil.accept_claims.
-- Full refunds first get their amounts. The accept reads that result only so that it runs second.
-- parameters: id[] epoch[] instance announce body[] provider_version[] lease margin only_payments full_refunds
select a.operation_id, a.outcome, a.first_operation_id, a.response_status, a.response_body, a.send_before, a.remaining_us,
       a.payment_reference, (f.amounts ->> a.operation_id::text)::bigint as full_refund_minor
  from tekil.size_full_refunds(:id, :epoch, nullif(:full_refunds::uuid[], '{}')) f (amounts),
       tekil.accept_claims(:only_payments and f.amounts is null, :id, :epoch, :instance, :announce, :body, :provider_version,
                           :lease, :margin) a

-- name: open_attempts
-- Commits the attempts that are about to be sent. See tekil.open_attempts.
select operation_id, attempt, send_before, remaining_us, refusal
  from tekil.open_attempts($1::uuid[], $2::bigint[], $3::text[], $4::uuid, $5::interval, $6::interval, $7::int[], $8::text[])

-- name: finish
-- Records the outcomes of attempts and inquiries. See tekil.finish_operations.
-- parameters: id[] epoch[] attempt[] outcome[] reference[] code[] http_status[] response[] instance is_inquiry[] sent_after_us[]
-- parameters: is_late[] details[]
select operation_id, result, status, response_status, response_body
  from tekil.finish_operations(:id::uuid[], :epoch::bigint[], :attempt::int[], :outcome::text[], :reference::text[], :code::text[],
    :http_status::int[], :response::text[],
           :instance::uuid, :is_inquiry::boolean[], :sent_after_us::bigint[], :is_late::boolean[], :details::text[])

-- name: log_names
-- The names of merchant $1 and provider $2, for a log line.
select (select m.name from tekil.merchant m where m.merchant_id = $1),
       (select v.name from tekil.provider v where v.provider_id = $2)

-- name: record_events
-- Writes what happened to keys after the claim and outside a batch's own transaction: duplicates, mismatches, replays.
-- One row for each run of equal events, dated by the age of its first one (:age_us, microseconds).
-- parameters: merchant[] key[] id[] kind[] instance times[] age_us[]
insert into tekil.key_event (merchant_id, idempotency_key, operation_id, kind, instance_id, facts, at)
select i.merchant_id, i.idempotency_key, i.operation_id, i.kind, :instance::uuid, jsonb_build_object('times', i.times),
       statement_timestamp() - interval '1 microsecond' * i.age_us
  from unnest(:merchant::bigint[], :key::text[], :id::uuid[], :kind::text[], :times::bigint[], :age_us::bigint[])
       as i (merchant_id, idempotency_key, operation_id, kind, times, age_us)
 order by i.age_us desc

-- name: queued_outcomes
-- The queued operations among $1 that are no longer Processing, with the stored response and the provider's outcome.
-- The client of an Unknown checkout goes on waiting for its page.
select i.operation_id, r.response_status, r.response_body,
       case when o.status = 'Completed' and o.kind not in ('authorization', 'checkout')
                 and not exists (select from tekil.payment p where p.operation_id = i.operation_id and p.captured_minor is not null offset 0)
            then 'captured' when o.decline_code is not null then 'declined' when o.failure_code = 'provider_refused' then 'refused' end,
       o.provider_reference, o.decline_code
  from unnest($1::uuid[]) as i (operation_id)
 cross join lateral (select x.response_status, x.response_body from tekil.key_response x
                      where x.operation_id = i.operation_id and x.status <> 'Processing' offset 0) r
 cross join lateral (select * from tekil.operation x where x.operation_id = i.operation_id limit 1) o
 where case when o.kind = 'checkout' and o.status = 'Unknown' then not tekil.lacks_page(i.operation_id) else true end

-- name: drop_claim
-- Deletes a claim whose request cannot be accepted, so that its key stays free. See tekil.drop_claims.
select tekil.drop_claims(array[l.operation_id], array[jsonb_build_object('code', $4::text)], $3::uuid, clock_timestamp())
  from (select r.operation_id from tekil.idempotency_record r
         where r.operation_id = $1 and r.lease_epoch = $2 and r.status = 'Processing' for update) l

-- name: look_up
-- The current state of merchants' own operations of the kinds :kind, by id or by key; 'payment' also finds a staged one. A payment
-- outlives its key's record; of a key that was used again, the latest one is found. Any other kind that has ended gets its
-- stored response. The refunded amount is not part of the body, which is also a response.
-- A final response to a POST (:is_response) must equal its replays, so it gains no members here.
-- parameters: merchant[] id[] key[] kind[] is_response[]
with input as (
    select * from unnest(:merchant::bigint[], :id::uuid[], :key::text[], :kind::text[], :is_response::boolean[]) with ordinality
        as i (merchant_id, operation_id, idempotency_key, kind, is_response, ord)),
found as (
    select i.ord, i.kind as wanted, i.is_response, r.* from input i
     cross join lateral (
           select x.* from tekil.idempotency_record x where x.operation_id = i.operation_id and x.merchant_id = i.merchant_id
           union all
           select x.* from tekil.key_record(i.merchant_id, i.idempotency_key) x where i.operation_id is null) r
     where r.kind = i.kind or i.kind = 'payment' and r.kind in ('authorization', 'checkout'))
select r.ord, r.operation_id,
       case when not r.is_response or r.completed_at is null then tekil.versioned_json(r.merchant_id, j.body)
            else coalesce(case r.response_status when 402 then r.response_body end, j.body) end,
       (select tekil.amount_text(p.refunded_minor, c.exponent) from tekil.currency c where c.code = p.currency and p.refunded_minor > 0),
       k.response_status, r.status, r.provider_id, (extract(epoch from r.locked_until - clock_timestamp()) * 1000)::bigint,
       (extract(epoch from clock_timestamp() - r.created_at) * 1000)::bigint, r.lease_holder is not null
  from found r
  left join tekil.payment p on p.operation_id = coalesce(r.payment_id, r.operation_id)
  left join lateral (select x.response_status, x.response_body from tekil.key_response x
                      where r.wanted <> 'payment' and x.operation_id = r.operation_id offset 0) k on true
 cross join lateral (select
       case when r.kind = 'refund' then tekil.refund_body(r.operation_id)
            when k.response_body is not null then k.response_body
            when r.kind = 'withdrawal' then tekil.withdrawal_body(r.merchant_id, r.operation_id)
            when p.stage is not null then tekil.staged_json(p.operation_id)
            else tekil.with_charged(tekil.payment_body(r.operation_id, r.status, r.invoice_id, r.invoice_is_number, r.amount_minor,
                     r.currency, p.provider_reference, p.decline_code, p.failure_code, r.created_at, r.completed_at,
                     coalesce(p.metadata, r.metadata)),
                     p.captured_minor, r.currency) end as body offset 0) j
union all
select i.ord, p.operation_id,
       tekil.versioned_json(i.merchant_id,
           case when p.stage is not null then tekil.staged_json(p.operation_id)
                else tekil.with_charged(tekil.payment_body(p.operation_id, p.status, p.invoice_id, p.invoice_is_number, p.amount_minor,
                         p.currency, p.provider_reference, p.decline_code, p.failure_code, p.created_at, p.completed_at, p.metadata),
                         p.captured_minor, p.currency) end),
       (select tekil.amount_text(p.refunded_minor, c.exponent) from tekil.currency c where c.code = p.currency and p.refunded_minor > 0),
       null, p.status, p.provider_id, null, 0, false
  from input i
 cross join lateral (
       select x.operation_id, x.stage, x.status, x.invoice_id, x.invoice_is_number, x.amount_minor, x.currency, x.provider_reference,
       x.decline_code,
              x.failure_code, x.created_at, x.completed_at, x.metadata, x.captured_minor, x.refunded_minor, x.provider_id
         from tekil.payment x where x.operation_id = i.operation_id and x.merchant_id = i.merchant_id
       union all
       (select x.operation_id, x.stage, x.status, x.invoice_id, x.invoice_is_number, x.amount_minor, x.currency, x.provider_reference,
       x.decline_code,
               x.failure_code, x.created_at, x.completed_at, x.metadata, x.captured_minor, x.refunded_minor, x.provider_id
          from (select * from tekil.payment_by_key k where k.idempotency_key = i.idempotency_key offset 0) x
         where i.operation_id is null and x.merchant_id = i.merchant_id order by x.created_at desc limit 1)) p
 where i.ord not in (select f.ord from found f)

-- name: amounts
-- The requested amount of each payment, transfer or withdrawal, and its merchant's API version.
-- parameters: id[]
select o.amount_minor, o.currency, (select m.api_version from tekil.merchant m where m.merchant_id = o.merchant_id)
  from unnest(:id::uuid[]) with ordinality i (id)
  left join lateral (
       select p.merchant_id, p.amount_minor, p.currency from tekil.payment p where p.operation_id = i.id
       union all
       select t.merchant_id, t.amount_minor, t.currency from tekil.merchant_transfer t where t.transfer_id = i.id
       union all
       select w.merchant_id, w.amount_minor, w.currency from tekil.withdrawal w where w.withdrawal_id = i.id
       limit 1) o on true
 order by i.ordinality

-- name: read_back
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
       tekil.adapter_name(v.kind, v.protocol), coalesce(r.response_status, h.status), coalesce(r.response_body, h.body),
       r.status, coalesce(r.provider_id, v.provider_id), (extract(epoch from r.locked_until - clock_timestamp()) * 1000)::bigint,
       (extract(epoch from clock_timestamp() - r.created_at) * 1000)::bigint, r.lease_holder is not null,
       exists (select from tekil.outgoing_pause x where x.only_row),
       coalesce(m.name, (select x.name from tekil.merchant x where x.merchant_id = i.merchant_id)), r.account_id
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
