-- Locks up to $1 messages that fell due at $2 or later, each the first unsent one of its payment. Relays skip each other's
-- rows, and a locked row still holds back its successors. Data of more than $3 bytes is not returned.
-- $4: with the merchant, and in its API version. A saved card's token does not go to the broker.
select m.operation_id, m.sequence, tekil.message_id(m.operation_id, m.sequence, m.kind, m.body),
       case when octet_length(d.body) <= $3::int
            then tekil.message_json(m.kind, m.created_at, m.sequence, coalesce(tekil.versioned_json(w.merchant_id, d.body), d.body)) end,
       case when $4::boolean then (select h.name from tekil.merchant h where h.merchant_id = w.merchant_id) end,
       m.next_at
  from (select * from tekil.outbox_message o
         where o.state = 'pending' and o.next_at between $2::timestamptz and now()
           and (o.sequence = 1 or not exists (select from tekil.outbox_message e
                                               where e.operation_id = o.operation_id and e.sequence < o.sequence and e.state <> 'sent'))
         order by o.next_at limit $1::int
           for update of o skip locked) m
 cross join lateral (
       select coalesce(case when strpos(m.body, 'encryptedPaymentMethod') > 0 then tekil.without_member(m.body, 'encryptedPaymentMethod') end,
                       m.body, (select case when m.kind = 'PaymentRequested' then t.requested
                                            when t.is_staged then (select s.body from tekil.staged_text(m.operation_id, false) s) else t.response end
                                 from tekil.payment_text t where t.operation_id = m.operation_id)) as body offset 0) d
 cross join lateral (
       select case when $4 then (select p.merchant_id from tekil.message_owner p where p.operation_id = m.operation_id limit 1) end
       offset 0) w (merchant_id)
 order by m.next_at
