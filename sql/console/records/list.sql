-- A page of refunds, transfers, withdrawals or disputes by (created_at, record_id), with the filters that the page offers; or the
-- withdrawals that an approver wants. The last column: a request about the record awaits approval.
select p.record_id::text, to_jsonb(p)::text,
       p.status in ('Unknown', 'open') and (console.item_details(p.kind, p.record_id::text)).request_id is not null
  from console.record p
 where true
{{where}}
{{after}}
{{order}}
 limit :limit
--@ where refund
   and p.kind = 'refund'
--@ where dispute
   and p.kind = 'dispute'
--@ where withdrawal
   and p.kind = 'withdrawal'
--@ where transfer
   and p.kind = 'transfer'
--@ where state
   and (replace(p.shown_status, 'Corrected', '') = :state or p.status = 'open' and :state = 'Open')
--@ where operation
   and p.record_id = :operation_id::uuid
--@ where word
   and (p.reference like :word_prefix
        or p.idempotency_key between :word and :word::text || chr(1114111) and p.idempotency_key like :word_prefix
        or p.provider_reference between :word and :word::text || chr(1114111) and p.provider_reference like :word_prefix)
--@ where reference
   and (p.reference = :reference or p.provider_reference = :reference)
--@ where invoice
   and p.payment_id = any (array(select x.operation_id from console.payment x where x.invoice_id = :invoice))
--@ where invoice_prefix
   and p.reference like :invoice_prefix
--@ where destination
   and p.destination = :destination
--@ where metadata
   and p.record_id = any (array(select m.id from console.with_metadata(nullif(:metadata_name, ''), :metadata) m))
--@ where of_request
   and p.record_id = (select r.withdrawal_id from console.action_request r where r.request_id = :request_id::uuid)
--@ where beside_request
   and p.record_id = any (array(select x.withdrawal_id from console.recent_withdrawals(:request_id::uuid) x))
--@ where account
   and :account::bigint in (p.account_id, p.to_account_id)
--@ where account_range
   and (p.account_id between :account_from::bigint and :account_to::bigint
        or p.to_account_id between :account_from::bigint and :account_to::bigint)
--@ where key
   and p.idempotency_key = :key
--@ where key_prefix
   and p.idempotency_key like :key_prefix
--@ where merchant
   and p.merchant = :merchant
--@ where provider
   and p.provider = :provider
--@ where currency
   and p.currency = :currency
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
--@ after older
   and (p.created_at, p.record_id) < (timestamptz 'epoch' + interval '1 microsecond' * :cursor_us::bigint, :cursor_id::uuid)
--@ after older_or_same
   and (p.created_at, p.record_id) <= (timestamptz 'epoch' + interval '1 microsecond' * :cursor_us::bigint, :cursor_id::uuid)
--@ after newer
   and (p.created_at, p.record_id) > (timestamptz 'epoch' + interval '1 microsecond' * :cursor_us::bigint, :cursor_id::uuid)
--@ after newer_or_same
   and (p.created_at, p.record_id) >= (timestamptz 'epoch' + interval '1 microsecond' * :cursor_us::bigint, :cursor_id::uuid)
--@ order newest
 order by p.created_at desc, p.record_id desc
--@ order oldest
 order by p.created_at, p.record_id
