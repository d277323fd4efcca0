-- What came to bank accounts of one payout, part by part; a deposit may be several payouts.
select a.part, a.rule, a.made_by, a.matched_us, d.amount_minor, d.currency, d.exponent, d.came_on::text, d.bank_reference, d.file_name,
       d.physical_line
  from console.payout_arrival a
  join (select * from console.deposit union all select * from console.bank_debit) d on d.arrival_id = a.arrival_id
 where a.payout_id = :payout_id::uuid
 order by a.part, d.came_on, d.line_id
 limit 200
