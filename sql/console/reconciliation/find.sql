-- Cases by their number, and settlement files whose name has the word.
select 'case/' || c.case_id, c.case_id::text, c.kind, c.provider, c.opened_us
  from console.reconciliation_case c where c.case_id = :number::bigint
union all
(select 'file/' || f.file_id, f.name, null, f.provider, f.imported_us
   from console.settlement_file f where f.name ilike :part or f.name collate "C" ilike :part
  order by f.imported_at desc limit 6)
