-- needs: console/version
-- What came to bank accounts by their statements, by (came_on, line_id), each once; without an arrival it is not known to be a payout. Of
-- what is held, the file waits for two people. What the bank took back is not among them, and neither is a returned withdrawal.
create view console.deposit as
select d.line_id, d.file_id, f.name as file_name, l.physical_line, l.other_refs ->> 'bank' as bank_reference, d.amount_minor,
       d.currency, r.exponent, d.came_on, a.arrival_id, f.consequences = 'held' as is_held
  from tekil.deposit d
  join tekil.settlement_file f on f.file_id = d.file_id
  join tekil.settlement_line l on l.line_id = d.line_id
  join tekil.currency r on r.code = d.currency
  left join tekil.deposit_arrival a on a.line_id = d.line_id
 where d.amount_minor > 0 and d.taken_back_by is null and d.withdrawal_id is null and (d.is_counted or f.consequences = 'held');
grant select on console.deposit to tekil_support, tekil_auditor, tekil_admin;
