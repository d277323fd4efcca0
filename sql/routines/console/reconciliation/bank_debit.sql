-- needs: console/version settlement/payouts/open_debit
-- Debits of bank accounts, each once, with the columns of console.deposit and negative amounts. One with an arrival is a negative payout,
-- or a payout that was returned.
create view console.bank_debit as
select d.line_id, d.file_id, f.name as file_name, l.physical_line, l.other_refs ->> 'bank' as bank_reference, d.amount_minor,
       d.currency, r.exponent, d.came_on, a.arrival_id, false as is_held
  from tekil.deposit d
  join tekil.settlement_file f on f.file_id = d.file_id
  join tekil.settlement_line l on l.line_id = d.line_id
  join tekil.currency r on r.code = d.currency
  left join tekil.deposit_arrival a on a.line_id = d.line_id
 where d.amount_minor < 0 and (a.arrival_id is not null or exists (select from tekil.open_debit o where o.line_id = d.line_id));
grant select on console.bank_debit to tekil_support, tekil_auditor, tekil_admin;
