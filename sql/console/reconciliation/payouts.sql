-- A page of payouts, the latest day first by (pays_on, payout_id): what should come to bank accounts, and what came of it.
select p.payout_id::text, p.pays_on::text, p.state, p.amount_minor, p.currency, p.exponent, p.arrived_minor, p.provider, p.reference,
       p.merchant_no, p.file_name,
       exists (select from console.action_request r
                where r.is_open and (r.kind = 'undo_arrival' and r.object_id = 'arrival-' || p.arrival_id
                                     or r.kind in ('force_match', 'write_off') and r.object_id = p.case_id::text)) as has_request
  from console.payout p
 where true
{{where}}
{{after}}
{{order}}
 limit :limit
--@ where awaited
   and p.state in ('expected', 'late', 'held')
--@ where wrong
   and p.state in ('late', 'short', 'over')
--@ after older
   and (p.pays_on, p.payout_id) < (:cursor_day::date, :cursor_id::uuid)
--@ after older_or_same
   and (p.pays_on, p.payout_id) <= (:cursor_day::date, :cursor_id::uuid)
--@ after newer
   and (p.pays_on, p.payout_id) > (:cursor_day::date, :cursor_id::uuid)
--@ after newer_or_same
   and (p.pays_on, p.payout_id) >= (:cursor_day::date, :cursor_id::uuid)
--@ order newest
 order by p.pays_on desc, p.payout_id desc
--@ order oldest
 order by p.pays_on, p.payout_id
