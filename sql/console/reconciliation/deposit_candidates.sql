-- What came to bank accounts and is not known to be a payout: of a payout's case, the nearest amounts first; or what a word names.
-- For a negative payout, the debits of its amount.
select d.line_id, d.amount_minor, d.currency, d.exponent, d.bank_reference, d.came_on::text, d.file_name
  from console.reconciliation_case c
  left join console.payout p on p.payout_id = c.payout_id
  join lateral (select * from console.deposit x where (p.amount_minor < 0) is not true
                union all select * from console.bank_debit x where x.amount_minor = p.amount_minor) d on d.currency = c.currency
 where c.case_id = :case_id::bigint and d.arrival_id is null and not d.is_held
   and (:word::text = '' or d.bank_reference ilike '%' || :word::text || '%'
        or d.bank_reference collate "C" ilike '%' || :word::text || '%')
 order by abs(d.amount_minor - coalesce(c.at_risk_minor, 0)), d.came_on desc
 limit 50
