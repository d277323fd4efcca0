-- A page of payments by (created_at, operation_id), with the filters that the page offers.
select p.operation_id::text, p.status, p.amount_minor, p.currency, p.exponent, p.created_us, p.invoice_id, p.idempotency_key,
       p.merchant, p.customer_id, p.provider, p.account_id, p.payment_type,
       exists (select from console.payment_request r where r.is_open and r.operation_id = p.operation_id),
       case when p.may_cost_otherwise then to_jsonb(console.payment_cost(p.operation_id))::text end,
       case when p.stage in ('AwaitingCustomer', 'Authorized') then (
           select coalesce(s.authorized_until_us, s.page_expires_us) from console.staged_payment s where s.operation_id = p.operation_id) end
  from console.payment p
 where true
{{where}}
{{after}}
{{order}}
 limit :limit
--@ where open
   and p.status = :state
   and p.operation_id = any (array(select o.operation_id from console.open_operation o where o.status = :state))
--@ where state
   and p.ledger_status = :state and p.stage is distinct from 'Canceled'
--@ where stage
   and p.stage = :state
--@ where expiring
   and p.stage = 'Authorized'
   and p.operation_id = any (array(select s.operation_id from console.staged_payment s where s.warn_at <= statement_timestamp()))
--@ where refunded
   and p.refunded_minor > 0 and p.refunded_minor >= p.charged_minor
--@ where partly_refunded
   and p.refunded_minor > 0 and p.refunded_minor < p.charged_minor
--@ where operation
   and p.operation_id = :operation_id::uuid
--@ where ids
   and p.operation_id = any (:ids::uuid[])
--@ where word
   and (p.invoice_id like :word_prefix or p.idempotency_key = :word)
--@ where invoice
   and p.invoice_id = :invoice
--@ where invoice_prefix
   and p.invoice_id like :invoice_prefix
--@ where key
   and p.idempotency_key = :key
--@ where key_prefix
   and p.idempotency_key like :key_prefix
--@ where customer
   and p.operation_id = any (array(select c.operation_id from console.payments_of_customer(:customer) c (operation_id)))
--@ where beside
   and p.operation_id = any (array(select c.operation_id from console.payments_beside(:beside::uuid) c (operation_id)))
--@ where customerof
   and p.operation_id = any (array(select c.operation_id from console.payments_of_invoices_customer(:customerof) c (operation_id)))
--@ where reference
   and p.operation_id = any (array(select c.operation_id from console.payments_known_as(:reference) c
                                    where c.known_as <> 'refused_key'))
--@ where metadata
   and p.operation_id = any (array(select m.operation_id from console.payments_with_metadata(nullif(:metadata_name, ''), :metadata) m))
--@ where case
   and p.operation_id = any (array(select c.operation_id from console.reconciliation_case c
                                    where c.is_pending and :case in ('open', c.severity, c.kind)))
--@ where reason
   and p.ledger_status = 'Failed' and coalesce(p.decline_code, p.failure_code) = :reason
--@ where refunded_yes
   and p.refunded_minor > 0
--@ where refunded_no
   and p.refunded_minor = 0
--@ where disputed_yes
   and p.operation_id in (select d.operation_id from console.disputed_payment d)
--@ where disputed_no
   and not exists (select from console.disputed_payment d where d.operation_id = p.operation_id)
--@ where checkout_yes
   and p.stage is not null and exists (select from console.staged_payment s where s.operation_id = p.operation_id and s.is_checkout)
--@ where checkout_no
   and not exists (select from console.staged_payment s where s.operation_id = p.operation_id and s.is_checkout)
--@ where latency_measured
   and (select r.ms from console.provider_response r where r.operation_id = p.operation_id and r.ended_us <= p.completed_us
         order by r.attempt limit 1) is not null
--@ where latency_slow
   and (select r.is_slow from console.provider_response r where r.operation_id = p.operation_id and r.ended_us <= p.completed_us
         order by r.attempt limit 1)
--@ where merchant
   and p.merchant = :merchant
--@ where provider
   and p.provider = :provider
--@ where account
   and p.account_id = :account::bigint
--@ where account_range
   and p.account_id between :account_from::bigint and :account_to::bigint
--@ where currency
   and p.currency = :currency
--@ where type
   and p.payment_type = :type
--@ where amount_over
   and p.amount_minor > :amount_over::numeric * 10::numeric ^ p.exponent
--@ where amount_from
   and p.amount_minor >= :amount_from::numeric * 10::numeric ^ p.exponent
--@ where amount_under
   and p.amount_minor < :amount_under::numeric * 10::numeric ^ p.exponent
--@ where amount_to
   and p.amount_minor <= :amount_to::numeric * 10::numeric ^ p.exponent
--@ where amount
   and p.amount_minor = :amount::numeric * 10::numeric ^ p.exponent
--@ where created_from
   and p.created_at >= timestamptz 'epoch' + interval '1 microsecond' * :created_from::bigint
--@ where created_before
   and p.created_at < timestamptz 'epoch' + interval '1 microsecond' * :created_before::bigint
--@ where retried
   and exists (select from console.key_event k
                where k.merchant_id = p.merchant_id and k.idempotency_key = p.idempotency_key
                  and k.kind in ('duplicate', 'replay', 'mismatch')
                  and k.at_us >= :retried_from::bigint and k.at_us < :retried_before::bigint offset 0)
--@ where unknown
   and (p.completed_us is null or p.completed_us >= :unknown_from::bigint)
   and exists (select from console.payment_state_change c
                where c.operation_id = p.operation_id and c.to_status = 'Unknown' and c.at_us < :unknown_before::bigint offset 0)
--@ after older
   and (p.created_at, p.operation_id) < (timestamptz 'epoch' + interval '1 microsecond' * :cursor_us::bigint, :cursor_id::uuid)
--@ after older_or_same
   and (p.created_at, p.operation_id) <= (timestamptz 'epoch' + interval '1 microsecond' * :cursor_us::bigint, :cursor_id::uuid)
--@ after newer
   and (p.created_at, p.operation_id) > (timestamptz 'epoch' + interval '1 microsecond' * :cursor_us::bigint, :cursor_id::uuid)
--@ after newer_or_same
   and (p.created_at, p.operation_id) >= (timestamptz 'epoch' + interval '1 microsecond' * :cursor_us::bigint, :cursor_id::uuid)
--@ order newest
 order by p.created_at desc, p.operation_id desc
--@ order oldest
 order by p.created_at, p.operation_id
