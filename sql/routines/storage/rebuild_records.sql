-- needs: storage/add_key_days storage/add_key_partition storage/check_tombstones
-- Rebuilds tekil.idempotency_record for the profile in tekil.storage, with all its rows, checks, indexes and grants.
-- This drops the views and functions that depend on the table, so the caller migrates afterwards, which restores them.
create or replace function tekil.rebuild_records() returns void
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    settings constant tekil.storage := (select s from tekil.storage s);
    old constant regclass := to_regclass('tekil.idempotency_record');
    steps text[];
    step text;
begin
    steps := array(select replace(pg_get_indexdef(i.indexrelid), ' ON ONLY ', ' ON ') from pg_index i
                    where i.indrelid = old and not i.indisunique
                      and i.indexrelid is distinct from to_regclass('tekil.idempotency_record_operation'))
          || array(select format('grant %s on tekil.idempotency_record to %s', a.privilege_type, a.grantee::regrole)
                     from pg_class c, aclexplode(c.relacl) a where c.oid = old and a.grantee not in (0, c.relowner));
    drop schema if exists console cascade;
    delete from tekil.routine_digest;
    execute format('create table tekil.next_record (like tekil.idempotency_record including defaults including constraints
                        including comments) %s',
        case settings.key_profile
            when 'time' then 'partition by range (tekil.key_time(idempotency_key))'
            when 'hash' then 'partition by hash (merchant_id, idempotency_key)'
            else 'with (autovacuum_vacuum_scale_factor = 0.02, autovacuum_vacuum_threshold = 100000)' end);
    create table tekil.copied_record as select * from tekil.idempotency_record;
    drop table tekil.idempotency_record cascade;
    alter table tekil.next_record rename to idempotency_record;

    -- A unique index of a partitioned table must hold the partition key. Both partition keys follow from the primary key,
    -- so equal keys meet in one partition. The payment's own primary key keeps operation ids unique.
    if settings.key_profile = 'plain' then
        steps := steps || array[
            'alter table tekil.idempotency_record add unique (operation_id)',
            'create unique index idempotency_record_live on tekil.idempotency_record (idempotency_key, merchant_id) where shrunk_at is null',
            'create unique index idempotency_record_tombstone on tekil.idempotency_record (idempotency_key, merchant_id) where shrunk_at is not null',
            'create trigger one_record_per_key after insert on tekil.idempotency_record
                 referencing new table as fresh for each statement execute function tekil.check_tombstones()'];
    else
        steps := steps || 'create index idempotency_record_operation on tekil.idempotency_record (operation_id)'::text;
    end if;
    if settings.key_profile = 'time' then
        perform tekil.add_key_partition('other', 'default');
        perform tekil.add_key_days(greatest(now() - settings.key_window, settings.keys_dropped_before));
    elsif settings.key_profile = 'hash' then
        perform tekil.add_key_partition('h' || n, format('for values with (modulus %s, remainder %s)', settings.key_partitions, n))
           from generate_series(0, settings.key_partitions - 1) n;
    end if;
    insert into tekil.idempotency_record select * from tekil.copied_record;
    drop table tekil.copied_record;
    foreach step in array steps loop
        execute step;
    end loop;
end
$$;
revoke all on function tekil.rebuild_records() from public;
