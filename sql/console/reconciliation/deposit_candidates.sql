-- What came to bank accounts and is not known to be a payout: of a payout's case, the nearest amounts first; or what a word names.
select d.line_id, d.amount_minor, d.currency, d.exponent, d.bank_reference, d.came_on::text, d.file_name
  from console.deposit d
  join console.reconciliation_case c on c.currency = d.currency
 where c.case_id = :case_id::bigint and d.arrival_id is null and not d.is_held
   and (:word::text = '' or d.bank_reference ilike '%' || :word::text || '%'
        or d.bank_reference collate "C" ilike '%' || :word::text || '%')
 order by abs(d.amount_minor - coalesce(c.at_risk_minor, 0)), d.came_on desc
 limit 50
