-- A page of withdrawals or of transfers by (created_at, movement_id), with the filters that the page offers; or the ones that a
-- search, an inspector or an approver wants. The columns after the view's own: the next inquiry, whether it is in transit, and whether
-- a resolution awaits approval.
select p.movement_id::text, p.kind, p.status, p.amount_minor, p.currency, p.exponent, p.created_us, p.reference, p.idempotency_key,
       p.merchant, p.account_id, p.to_account_id, p.provider, p.provider_reference, p.destination, p.description, p.failure_code,
       p.unknown_reason, p.return_code, p.completed_us, p.returned_us, p.can_ask is true, u.due_us, u.is_in_transit is true,
       p.status = 'Unknown' and exists (select from console.action_request r
                                         where r.kind in ('resolve_paid', 'resolve_not_paid') and r.object_id = p.movement_id::text and r.is_open)
  from console.movement p
  left join lateral (select * from console.unknown_withdrawal x where p.status = 'Unknown' and x.withdrawal_id = p.movement_id offset 0) u on true
 where true
{{where}}
{{after}}
{{order}}
 limit :limit
--@ where withdrawal
   and p.kind = 'withdrawal'
--@ where transfer
   and p.kind = 'transfer'
--@ where state
   and p.status = :state
--@ where unknown
   and p.movement_id = any (array(select x.withdrawal_id from console.unknown_withdrawal x))
--@ where operation
   and p.movement_id = :operation_id::uuid
--@ where word
   and (p.reference like :word_prefix or p.idempotency_key = :word
        or p.movement_id = any (array(select x.movement_id from console.movement x where x.provider_reference = :word)))
--@ where ids
   and p.movement_id = any (:ids::uuid[])
--@ where reference
   and (p.reference = :reference
        or p.movement_id = any (array(select x.movement_id from console.movement x where x.provider_reference = :reference)))
--@ where destination
   and p.destination = :destination
--@ where metadata
   and p.movement_id = any (array(select m.id from console.with_metadata(nullif(:metadata_name, ''), :metadata) m))
--@ where of_request
   and p.movement_id = (select r.withdrawal_id from console.action_request r where r.request_id = :request_id::uuid)
--@ where beside_request
   and p.movement_id = any (array(select x.withdrawal_id from console.recent_withdrawals(:request_id::uuid) x))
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
   and (p.created_at, p.movement_id) < (timestamptz 'epoch' + interval '1 microsecond' * :cursor_us::bigint, :cursor_id::uuid)
--@ after older_or_same
   and (p.created_at, p.movement_id) <= (timestamptz 'epoch' + interval '1 microsecond' * :cursor_us::bigint, :cursor_id::uuid)
--@ after newer
   and (p.created_at, p.movement_id) > (timestamptz 'epoch' + interval '1 microsecond' * :cursor_us::bigint, :cursor_id::uuid)
--@ after newer_or_same
   and (p.created_at, p.movement_id) >= (timestamptz 'epoch' + interval '1 microsecond' * :cursor_us::bigint, :cursor_id::uuid)
--@ order newest
 order by p.created_at desc, p.movement_id desc
--@ order oldest
 order by p.created_at, p.movement_id
