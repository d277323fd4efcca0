-- needs: metrics/claim_metric_task
-- Records table and index sizes from the sizes of their files. Partitions count as their table.
create or replace function tekil.sample_sizes(moment timestamptz) returns void
    language plpgsql security definer
    set search_path = pg_catalog
as $$
begin
    if tekil.claim_metric_task('sizes', moment) is null then
        return;
    end if;
    insert into tekil.table_size (table_name, table_bytes, index_bytes)
    select t.relname::text collate "default", sum(pg_table_size(c.oid))::bigint, sum(pg_indexes_size(c.oid))::bigint
      from pg_class c
      join pg_class t on t.oid = case when c.relispartition then pg_partition_root(c.oid)::oid else c.oid end
     where c.relnamespace = 'tekil'::regnamespace and c.relkind = 'r' group by t.relname
    except select z.table_name, z.table_bytes, z.index_bytes from tekil.table_size z
    on conflict (table_name) do update set table_bytes = excluded.table_bytes, index_bytes = excluded.index_bytes;
    if not exists (select from tekil.table_size_history h where h.at > moment - interval '1 hour') then
        delete from tekil.table_size z where to_regclass(format('tekil.%I', z.table_name)) is null;
        delete from tekil.table_size_history h where h.at < moment - interval '24 hours';
        insert into tekil.table_size_history select moment, z.table_name, z.table_bytes, z.index_bytes from tekil.table_size z;
    end if;
end
$$;
revoke all on function tekil.sample_sizes(timestamptz) from public;
grant execute on function tekil.sample_sizes(timestamptz) to tekil_engine;
