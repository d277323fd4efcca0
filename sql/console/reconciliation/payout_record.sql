-- One payout: what the provider says, what has come, whether a request waits for its latest arrival, and a deposit that may be it.
select p.payout_id::text, p.pays_on::text, p.due_on::text, p.state, p.amount_minor, p.currency, p.exponent, p.arrived_minor,
       p.written_off_minor, p.provider, p.reference, p.merchant_no, p.card_scheme, p.file_id, p.file_name, p.arrival_id::text, p.case_id,
       exists (select from console.action_request r where r.is_open and r.kind = 'undo_arrival' and r.object_id = 'arrival-' || p.arrival_id),
       s.proposal_id, s.amount_minor, s.line_on::text, s.line_reference
  from console.payout p
  left join lateral (select * from console.settlement_proposal x
                      where x.ended_us is null and x.payment_id is null and x.state = 'proposed'
                        and x.payouts @> jsonb_build_array(jsonb_build_object('payoutId', p.payout_id))
                      order by x.proposal_id limit 1) s on true
 where p.payout_id = :payout_id::uuid
