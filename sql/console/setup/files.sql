-- A provider's latest settlement files.
select f.file_id::text, f.name, f.state, f.imported_us
  from console.settlement_file f where f.provider = :name order by f.file_id desc limit 3
