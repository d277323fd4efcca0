-- needs: console/version
-- Table and index sizes, and their growth since the oldest reading of the last day.
create view console.table_size as
select z.table_name, z.table_bytes, z.index_bytes, z.table_bytes - h.table_bytes as table_growth_bytes,
       z.index_bytes - h.index_bytes as index_growth_bytes, (extract(epoch from h.at) * 1000000)::bigint as growth_since_us
  from tekil.table_size z
  left join tekil.table_size_history h
    on h.table_name = z.table_name and h.at = (select min(o.at) from tekil.table_size_history o);
grant select on console.table_size to tekil_support, tekil_auditor, tekil_admin;
