-- A page of messages in the order of (next_at, id). Each stage supplies one page from its own index.
select m.id, m.stage, m.operation_id::text, m.type, m.state, m.tries, m.next_us, m.created_us, m.last_error, m.merchant,
       m.invoice_id, m.is_blocked
  from ((select m.* from console.message m where m.stage = 'outbox'
{{where}}
{{after}}
{{order}}
          limit :limit)
        union all
        (select m.* from console.message m where m.stage = 'queue'
{{where}}
{{after}}
{{order}}
          limit :limit)
        union all
        (select m.* from console.message m where m.stage = 'webhook'
{{where}}
{{after}}
{{order}}
          limit :limit)) m
{{order}}
 limit :limit
--@ shared m reference=m.invoice_id
--@ where parked
   and m.state = 'parked'
--@ where waiting
   and m.state = 'pending'
--@ where not_due
   and (m.next_at > statement_timestamp() or m.is_endpoint_disabled)
--@ where stage
   and m.stage = :stage
--@ where type
   and m.type = :type
--@ where payment
   and m.operation_id = :payment::uuid
--@ where word
   and m.invoice_id like :word_prefix
--@ after older
   and (m.next_at, m.id) < (to_timestamp(0) + interval '1 microsecond' * :cursor_us::bigint, :cursor_id)
--@ after older_or_same
   and (m.next_at, m.id) <= (to_timestamp(0) + interval '1 microsecond' * :cursor_us::bigint, :cursor_id)
--@ after newer
   and (m.next_at, m.id) > (to_timestamp(0) + interval '1 microsecond' * :cursor_us::bigint, :cursor_id)
--@ after newer_or_same
   and (m.next_at, m.id) >= (to_timestamp(0) + interval '1 microsecond' * :cursor_us::bigint, :cursor_id)
--@ order newest
 order by m.next_at desc, m.id desc
--@ order oldest
 order by m.next_at, m.id
