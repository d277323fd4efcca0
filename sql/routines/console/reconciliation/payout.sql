-- needs: console/reconciliation/banking_day console/version console/reconciliation/due_day settlement/payouts/payout_standing
-- What should come to bank accounts and what came of it, by (pays_on, payout_id). It is late after three business days.
-- Of several parts the last one's arrival is told. state: held (its file waits for two people), expected, late, written_off, arrived, short, over,
-- failed, offset (later deductions left nothing). A negative amount is a debit of the bank account.
create view console.payout as
select p.payout_id, v.name as provider, p.file_id, f.name as file_name, p.line_id, p.names[1] as reference, p.merchant_no,
       p.card_scheme, p.amount_minor, p.currency, r.exponent, p.pays_on, console.due_day(console.banking_day(p.pays_on), 3) as due_on,
       case when s.has_failed and s.missing_minor = 0 then 'failed'
            when p.amount_minor = 0 and s.parts = 0 and s.missing_minor = 0 then 'offset'
            when s.outcome <> 'payout_not_arrived' then substr(s.outcome, 8)
            when p.written_off_minor <> 0 then 'written_off'
            when f.consequences = 'held' then 'held'
            when current_date > console.due_day(console.banking_day(p.pays_on), 3) then 'late' else 'expected' end as state,
       s.arrived_minor, nullif(p.written_off_minor, 0) as written_off_minor, a.rule, a.arrival_id, a.made_by,
       (extract(epoch from a.at) * 1000000)::bigint as matched_us,
       (select c.case_id from tekil.reconciliation_case c
         where c.kind in ('payout_short', 'payout_over', 'payout_not_arrived') and c.subject = p.payout_id and c.state = 'open'
         order by c.case_id desc limit 1) as case_id
  from tekil.payout p
  join tekil.provider v on v.provider_id = p.provider_id
  join tekil.settlement_file f on f.file_id = p.file_id
  join tekil.currency r on r.code = p.currency
  join tekil.payout_standing s on s.payout_id = p.payout_id
  left join tekil.payout_arrival a on a.payout_id = p.payout_id and a.arrival_id = s.arrival_id;
grant select on console.payout to tekil_support, tekil_auditor, tekil_admin;
