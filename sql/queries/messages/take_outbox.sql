-- Locks up to $1 messages that fell due at $2 or later, each the first unsent one of its payment. Relays skip each other's
-- rows, and a locked row still holds back its successors. Data of more than $3 bytes is not returned. $4: with the merchant.
select m.operation_id, m.sequence, tekil.message_id(m.operation_id, m.sequence, m.kind, m.body),
       case when octet_length(m.body) <= $3::int then tekil.message_json(m.kind, m.created_at, m.sequence, m.body) end,
       case when $4::boolean then (select (select h.name from tekil.merchant h where h.merchant_id = p.merchant_id)
                                     from tekil.payment p where p.operation_id = m.operation_id) end,
       m.next_at
  from tekil.outbox_message m
 where m.state = 'pending' and m.next_at between $2::timestamptz and now()
   and (m.sequence = 1 or not exists (select from tekil.outbox_message e
                                       where e.operation_id = m.operation_id and e.sequence < m.sequence and e.state <> 'sent'))
 order by m.next_at limit $1::int
   for update of m skip locked
