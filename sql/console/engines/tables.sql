-- Table and index sizes with their growth, the largest first.
select z.table_name, z.table_bytes, z.table_growth_bytes, z.index_bytes, z.index_growth_bytes, z.growth_since_us
  from console.table_size z order by z.table_bytes + z.index_bytes desc, z.table_name
