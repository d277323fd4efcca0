-- What was found to fit and counts only once two people have confirmed it, newest first: a charge and its payment, or a deposit and
-- its payouts.
select s.proposal_id, s.proposed_us, s.amount_minor, s.currency, s.exponent, s.rule, s.provider, s.file_name, s.physical_line,
       s.line_reference, s.line_on::text, s.payment_id::text, s.invoice_id, s.payment_created_us, coalesce(jsonb_array_length(s.payouts), 0)::bigint,
       s.object_id, s.evidence::text, s.file_id, s.case_id,
       exists (select from console.action_request r where r.kind = 'force_match' and r.object_id = s.object_id and r.is_open)
  from console.settlement_proposal s
 where s.state = 'proposed'
 order by s.proposal_id desc
 limit :limit
