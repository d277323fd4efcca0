-- A page of refunds, transfers, withdrawals or disputes by (created_at, record_id), with the filters that the page offers; or the
-- withdrawals that an approver wants. The last column: a request about the record awaits approval.
select p.record_id::text, to_jsonb(p)::text as record, p.created_us,
       p.status in ('Unknown', 'open') and (console.item_details(p.kind, p.record_id::text)).request_id is not null as has_request
  from console.record p
 where true
{{where}}
{{after}}
{{order}}
 limit :limit
--@ shared p opened_at=p.created_at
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
   and p.record_id = :operation::uuid
--@ where word
   and (p.reference like :word_prefix
        or p.idempotency_key between :word and :word::text || chr(1114111) and p.idempotency_key like :word_prefix
        or p.provider_reference between :word and :word::text || chr(1114111) and p.provider_reference like :word_prefix)
--@ where reference
   and (p.reference = :reference or p.provider_reference = :reference)
--@ where invoice
   and p.payment_id = any (array(select x.operation_id from console.payment x where x.invoice_id = :invoice))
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
