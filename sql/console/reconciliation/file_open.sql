-- A page of what a file leaves open.
select x.consequence_id, x.physical_line, x.outcome, x.state, x.difference_minor, x.currency, x.exponent,
       coalesce(x.payment_id::text, 'withdrawal/' || x.withdrawal_id) as record,
       coalesce(x.invoice_id, x.withdrawal_reference) as invoice, x.case_id, x.kind
  from console.settlement_exception x
 where x.file_id = :file_id::bigint and x.is_open
{{after}}
{{order}}
 limit :limit
--@ after older
   and x.consequence_id < :cursor_id::bigint
--@ after older_or_same
   and x.consequence_id <= :cursor_id::bigint
--@ after newer
   and x.consequence_id > :cursor_id::bigint
--@ after newer_or_same
   and x.consequence_id >= :cursor_id::bigint
--@ order newest
 order by x.consequence_id + 0 desc
--@ order oldest
 order by x.consequence_id + 0
