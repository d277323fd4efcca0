-- A page of payments by (created_at, operation_id), with the filters that the page offers. See docs/payment-filters.md.
-- The hints choose the spans of time that are read, and the conditions decide. The spans come in the list's order, and the lateral joins
-- can only be nested loops, which keep that order and stop at the limit. An outer ORDER BY would read every span first.
-- "is true" keeps a condition out of the index scan, which would otherwise cover more than its span.
select page.*
  from console.payment_windows(jsonb_build_object() {{hint}}) w
 cross join lateral console.payment_spans(w.since, w.until, w.narrow_by) span
 cross join lateral (
select p.operation_id::text, p.status, p.amount_minor, p.currency, p.exponent, p.created_us, p.invoice_id, p.idempotency_key,
       p.merchant, p.customer_id, p.provider, p.account_id, p.payment_type,
       exists (select from console.payment_request r where r.is_open and r.operation_id = p.operation_id) as has_request,
       case when p.may_cost_otherwise then console.payment_summary(p.operation_id)::text end as summary,
       case when p.stage in ('AwaitingCustomer', 'Authorized') then (
           select coalesce(s.authorized_until_us, s.page_expires_us) from console.staged_payment s where s.operation_id = p.operation_id) end as expires_us,
       coalesce(p.decline_code, p.failure_code) as failure_code,
       p.ledger_status = 'Completed' and exists (select from console.held_payment h where h.operation_id = p.operation_id offset 0) as is_held
  from console.payment p
 where p.created_at >= span.since and p.created_at < span.until
{{where}}
{{after}}
{{order}}
 limit :limit) page
 limit :limit
--@ where open
   and p.status = :state
   and p.operation_id = any (array(select o.operation_id from console.open_operation o where o.status = :state))
--@ hint open
   || jsonb_build_object('own_index', true)
--@ where state
   and case when p.operation_id in (select c.operation_id from console.corrected_payment c where c.outcome <> c.ledger_status)
            then p.ledger_status <> :state else p.ledger_status = :state and p.stage is distinct from 'Canceled' end
--@ hint state
   || jsonb_build_object('status', :state::text)
--@ where stage
   and p.stage = :state
--@ hint stage
   || jsonb_build_object('own_index', true)
--@ where expiring
   and p.stage = 'Authorized'
   and p.operation_id = any (array(select s.operation_id from console.staged_payment s where s.warn_at <= statement_timestamp()))
--@ hint expiring
   || jsonb_build_object('own_index', true)
--@ where refunded
   and p.refunded_minor > 0 and p.refunded_minor >= p.charged_minor
--@ hint refunded
   || jsonb_build_object('refund', 'full')
--@ where partly_refunded
   and p.refunded_minor > 0 and p.refunded_minor < p.charged_minor
--@ hint partly_refunded
   || jsonb_build_object('refund', 'part')
--@ where operation
   and p.operation_id = :operation::uuid
--@ hint operation
   || jsonb_build_object('own_index', true)
--@ where ids
   and p.operation_id = any (:ids::uuid[])
--@ hint ids
   || jsonb_build_object('own_index', true)
--@ where word
   and (p.invoice_id like :word_prefix or p.idempotency_key like :word_prefix) is true
--@ hint word
   || jsonb_build_object('word', :word::text, 'word_prefix', :word_prefix::text)
--@ where invoice
   and p.invoice_id = :invoice
--@ hint invoice
   || jsonb_build_object('own_index', true)
--@ where invoice_prefix
   and (p.invoice_id like :invoice_prefix) is true
--@ hint invoice_prefix
   || jsonb_build_object('invoice_prefix', :invoice_prefix::text)
--@ where key
   and p.operation_id = any (array(select console.payments_with_key(:key)))
--@ hint key
   || jsonb_build_object('own_index', true)
--@ where key_prefix
   and (p.idempotency_key like :key_prefix) is true
--@ hint key_prefix
   || jsonb_build_object('key_prefix', :key_prefix::text)
--@ where customer
   and p.operation_id = any (array(select console.payments_of_customer_between(:customer, span.since, span.until)))
--@ hint customer
   || jsonb_build_object('customer', :customer::text)
--@ where beside
   and p.operation_id = any (array(select c.operation_id from console.payments_beside(:beside::uuid) c (operation_id)))
--@ hint beside
   || jsonb_build_object('own_index', true)
--@ where customerof
   and p.operation_id = any (array(select c.operation_id from console.payments_of_invoices_customer(:customerof) c (operation_id)))
--@ hint customerof
   || jsonb_build_object('own_index', true)
--@ where reference
   and p.operation_id = any (array(select c.operation_id from console.payments_known_as(:reference) c
                                    where c.known_as <> 'refused_key'))
--@ hint reference
   || jsonb_build_object('own_index', true)
--@ where metadata
   and p.operation_id = any (array(select m.operation_id from console.payments_with_metadata(nullif(:metadata_name, ''), :metadata) m))
--@ hint metadata
   || jsonb_build_object('own_index', true)
--@ where case
   and p.operation_id = any (array(select c.operation_id from console.reconciliation_case c
                                    where c.is_pending and :case in ('open', c.severity, c.kind)))
--@ hint case
   || jsonb_build_object('own_index', true)
--@ where reason
   and case when p.operation_id in (select c.operation_id from console.corrected_payment c where c.outcome <> c.ledger_status)
            then case p.ledger_status when 'Completed' then 'corrected' end
            when p.ledger_status = 'Failed' then coalesce(p.decline_code, p.failure_code) end
       = case when :reason::text ^@ 'not_charged/' then 'not_charged' else :reason end
   and (not :reason::text ^@ 'not_charged/' or :reason = 'not_charged/' || console.outcome_source(p.operation_id))
--@ hint reason
   || jsonb_build_object('reason', case when :reason::text ^@ 'not_charged/' then 'not_charged' else :reason end)
--@ where refunded_yes
   and p.refunded_minor > 0
--@ hint refunded_yes
   || jsonb_build_object('refunded', true)
--@ where refunded_no
   and p.refunded_minor = 0
--@ hint refunded_no
   || jsonb_build_object('refunded', false)
--@ where disputed_yes
   and exists (select from console.disputed_payment d where d.operation_id = p.operation_id offset 0)
--@ hint disputed_yes
   || jsonb_build_object('disputed', true)
--@ where disputed_no
   and not exists (select from console.disputed_payment d where d.operation_id = p.operation_id offset 0)
--@ hint disputed_no
   || jsonb_build_object('disputed', false)
--@ where checkout_yes
   and (p.stage is not null) is true
   and exists (select from console.staged_payment s where s.operation_id = p.operation_id and s.is_checkout offset 0)
--@ hint checkout_yes
   || jsonb_build_object('checkout', true)
--@ where checkout_no
   and not exists (select from console.staged_payment s where s.operation_id = p.operation_id and s.is_checkout offset 0)
--@ hint checkout_no
   || jsonb_build_object('checkout', false)
--@ where latency_measured
   and (select r.ms from console.provider_response r where r.operation_id = p.operation_id and r.ended_us <= p.completed_us
         order by r.attempt limit 1) is not null
--@ hint latency_measured
   || jsonb_build_object('measured', true)
--@ where latency_slow
   and (select r.is_slow from console.provider_response r where r.operation_id = p.operation_id and r.ended_us <= p.completed_us
         order by r.attempt limit 1)
--@ hint latency_slow
   || jsonb_build_object('slow', true)
--@ where merchant
   and p.merchant = :merchant
--@ hint merchant
   || jsonb_build_object('merchant', :merchant::text)
--@ where provider
   and p.provider = :provider
--@ hint provider
   || jsonb_build_object('provider', :provider::text)
--@ where account
   and p.account_id = :account::bigint
--@ hint account
   || jsonb_build_object('account', :account::bigint)
--@ where account_range
   and p.account_id between :account_from::bigint and :account_to::bigint
--@ hint account_range
   || jsonb_build_object('account_from', :account_from::bigint, 'account_to', :account_to::bigint)
--@ where currency
   and p.currency = :currency
--@ hint currency
   || jsonb_build_object('currency', :currency::text)
--@ where type
   and p.payment_type = :type
--@ hint type
   || jsonb_build_object('type', :type::text)
--@ where amount_over
   and coalesce(p.captured_minor, p.amount_minor) > :amount_over::numeric * 10::numeric ^ p.exponent
--@ hint amount_over
   || jsonb_build_object('amount_over', :amount_over::numeric)
--@ where amount_from
   and coalesce(p.captured_minor, p.amount_minor) >= :amount_from::numeric * 10::numeric ^ p.exponent
--@ hint amount_from
   || jsonb_build_object('amount_from', :amount_from::numeric)
--@ where amount_under
   and coalesce(p.captured_minor, p.amount_minor) < :amount_under::numeric * 10::numeric ^ p.exponent
--@ hint amount_under
   || jsonb_build_object('amount_under', :amount_under::numeric)
--@ where amount_to
   and coalesce(p.captured_minor, p.amount_minor) <= :amount_to::numeric * 10::numeric ^ p.exponent
--@ hint amount_to
   || jsonb_build_object('amount_to', :amount_to::numeric)
--@ where amount
   and (:amount::numeric * 10::numeric ^ p.exponent in (p.amount_minor, p.captured_minor)
        or p.operation_id in (select c.operation_id from console.corrected_payment c
                               where c.amount_minor = :amount::numeric * 10::numeric ^ c.exponent))
--@ hint amount
   || jsonb_build_object('amount', :amount::numeric)
--@ where created
   and p.created_at >= timestamptz 'epoch' + interval '1 microsecond' * :created_from::bigint
   and p.created_at < timestamptz 'epoch' + interval '1 microsecond' * :created_before::bigint
--@ hint created
   || jsonb_build_object('created_from', :created_from::bigint)
   || jsonb_build_object('created_before', :created_before::bigint)
--@ where retried
   and exists (select from console.key_retry k
                where k.merchant_id = p.merchant_id and k.idempotency_key = p.idempotency_key
                  and k.at_us >= :retried_from::bigint and k.at_us < :retried_before::bigint offset 0)
--@ hint retried
   || jsonb_build_object('retried_from', :retried_from::bigint, 'retried_before', :retried_before::bigint)
--@ where unknown
   and (p.completed_us is null or (p.version > 2 or p.unknown_reason is not null) and p.completed_us >= :unknown_from::bigint)
   and exists (select from console.payment_state_change c
                where c.operation_id = p.operation_id and c.to_status = 'Unknown' and c.at_us < :unknown_before::bigint offset 0)
--@ hint unknown
   || jsonb_build_object('unknown_from', :unknown_from::bigint, 'unknown_before', :unknown_before::bigint)
--@ after older
   and ((p.created_at, p.operation_id) < (timestamptz 'epoch' + interval '1 microsecond' * :cursor_us::bigint, :cursor_id::uuid)) is true
--@ hint older
   || jsonb_build_object('cursor_to', :cursor_us::bigint)
--@ after older_or_same
   and ((p.created_at, p.operation_id) <= (timestamptz 'epoch' + interval '1 microsecond' * :cursor_us::bigint, :cursor_id::uuid)) is true
--@ hint older_or_same
   || jsonb_build_object('cursor_to', :cursor_us::bigint)
--@ after newer
   and ((p.created_at, p.operation_id) > (timestamptz 'epoch' + interval '1 microsecond' * :cursor_us::bigint, :cursor_id::uuid)) is true
--@ hint newer
   || jsonb_build_object('cursor_from', :cursor_us::bigint)
--@ after newer_or_same
   and ((p.created_at, p.operation_id) >= (timestamptz 'epoch' + interval '1 microsecond' * :cursor_us::bigint, :cursor_id::uuid)) is true
--@ hint newer_or_same
   || jsonb_build_object('cursor_from', :cursor_us::bigint)
--@ order newest
 order by p.created_at desc, p.operation_id desc
--@ hint newest
   || jsonb_build_object('newest_first', true)
--@ order oldest
 order by p.created_at, p.operation_id
