-- needs: console/version settlement/payouts/payout_standing
-- What may be the same money, the newest by proposal_id. state: proposed; accepted or refused by people; overtaken, where one
-- side has been matched otherwise. A proposal is accepted by the act force_match on object_id, with evidence beside
-- what proves it; it is refused by console.refuse_proposal.
create view console.settlement_proposal as
select p.proposal_id, p.rule, u.meaning, p.line_id, l.file_id, f.name as file_name, l.physical_line,
       coalesce(l.provider_ref, l.other_refs ->> 'bank', l.merchant_ref) as line_reference, l.amount_minor, l.currency, r.exponent,
       coalesce(l.value_date, l.booking_date, (l.event_at at time zone coalesce(v.settlement_zone, 'Europe/Istanbul'))::date) as line_on,
       v.name as provider, p.payment_id, y.invoice_id, m.name as merchant, coalesce(y.stage, y.status) as payment_status,
       (extract(epoch from y.created_at) * 1000000)::bigint as payment_created_us,
       (select jsonb_agg(jsonb_build_object('payoutId', o.payout_id, 'reference', o.names[1], 'merchantNo', o.merchant_no,
                   'cardScheme', o.card_scheme, 'amountMinor', o.amount_minor, 'paysOn', o.pays_on) order by o.payout_id)
          from tekil.payout o where o.payout_id = any (p.payouts)) as payouts,
       p.case_id, coalesce(p.case_id::text, 'proposal-' || p.proposal_id) as object_id,
       case when p.payment_id is null then '{}' else jsonb_build_object('payment', p.payment_id) end as evidence,
       case when p.outcome is not null then p.outcome
            when exists (select from tekil.settlement_match x where x.line_id = p.line_id)
                 or exists (select from tekil.settlement_match x where x.leg_id = p.payment_id)
                 or y.status = 'Failed'
                 or exists (select from tekil.deposit_arrival x where x.line_id = p.line_id)
                 or exists (select from tekil.payout_standing x
                             where x.payout_id = any (p.payouts) and x.outcome <> 'payout_not_arrived' and not x.awaits_debit) then 'overtaken'
            else 'proposed' end as state,
       (extract(epoch from p.at) * 1000000)::bigint as proposed_us, p.ended_by, (extract(epoch from p.ended_at) * 1000000)::bigint as ended_us,
       p.reason
  from tekil.settlement_proposal p
  join tekil.settlement_rule u on u.rule = p.rule
  join tekil.settlement_line l on l.line_id = p.line_id
  join tekil.settlement_file f on f.file_id = l.file_id
  join tekil.provider v on v.provider_id = l.provider_id
  join tekil.currency r on r.code = l.currency
  left join tekil.payment y on y.operation_id = p.payment_id
  left join tekil.merchant m on m.merchant_id = y.merchant_id;
grant select on console.settlement_proposal to tekil_support, tekil_auditor, tekil_admin;
