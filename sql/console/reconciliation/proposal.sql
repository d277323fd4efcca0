-- One suggested match with both of its sides, the open request to confirm it, and how many other suggestions its line has.
select (to_jsonb(s) || jsonb_build_object('event_us', l.event_us, 'order_reference', l.merchant_reference,
            'request_id', (select r.request_id from console.action_request r
                            where r.kind = 'force_match' and r.object_id = s.object_id and r.is_open limit 1),
            'rivals', (select count(*) from console.settlement_proposal o
                        where o.line_id = s.line_id and o.proposal_id <> s.proposal_id and o.state = 'proposed'),
            'payment_minor', (select p.requested_minor from console.record p where p.record_id = s.payment_id)))::text
  from console.settlement_proposal s
 cross join lateral (select * from console.settlement_line x where x.line_id = s.line_id offset 0) l
 where s.proposal_id = :proposal_id::bigint
