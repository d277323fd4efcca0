-- The storage settings, the partitions of the key profiles, and the purge of stored bodies. See docs/storage.md.

-- Changes the storage settings; null leaves one as it is, and a zero period means for ever.
-- Outcomes: done | rebuilt (migrate next) | engine_running | too_many_keys.
create or replace function tekil.set_storage(profile text, partitions int, new_window interval, bodies interval, new_inbox interval,
    new_uploads interval, by text) returns text
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    was tekil.storage;
    becomes tekil.storage;
    rebuilds boolean;
begin
    select * into was from tekil.storage for update;
    profile := coalesce(profile, was.key_profile);
    partitions := coalesce(partitions, was.key_partitions);
    rebuilds := profile <> was.key_profile or profile = 'hash' and partitions <> was.key_partitions;
    if rebuilds then
        if exists (select from tekil.engine_instance e where e.ended_at is null and e.heartbeat_at > now() - interval '15 seconds') then
            return 'engine_running';
        end if;
        lock table tekil.idempotency_record;
        -- Existing keys go to the default partition, which is read under a lock for each new day.
        if profile = 'time' and exists (select from tekil.idempotency_record offset 100000) then
            return 'too_many_keys';
        end if;
    end if;
    update tekil.storage s
       set key_profile = profile, key_partitions = partitions, key_window = coalesce(new_window, s.key_window),
           provider_bodies = nullif(coalesce(bodies, s.provider_bodies), '0'), inbox = coalesce(new_inbox, s.inbox),
           uploads = nullif(coalesce(new_uploads, s.uploads), '0')
    returning * into becomes;
    update tekil.kept_body set due_at = now() where becomes.provider_bodies is distinct from was.provider_bodies;
    if becomes is distinct from was then
        perform tekil.write_audit('owner', null, by, 'storage.set', 'storage', null,
            jsonb_build_object('keys', profile, 'partitions', partitions, 'keyWindow', becomes.key_window,
                'providerBodies', becomes.provider_bodies, 'inbox', becomes.inbox, 'uploads', becomes.uploads));
    end if;
    if not rebuilds then
        return 'done';
    end if;
    perform tekil.rebuild_records();
    return 'rebuilt';
end
$$;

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

-- The upkeep of the time profile: adds partitions ahead and drops those that have expired. Payments wait behind its locks, so it
-- gives up after 100 ms, for example during a backup, and reports that it was blocked.
create or replace function tekil.rotate_key_days(out added int, out dropped int, out blocked boolean)
    language plpgsql security definer
    set search_path = pg_catalog
    set lock_timeout = '100ms'
as $$
begin
    added := 0;
    dropped := 0;
    blocked := false;
    -- Not SKIP LOCKED: tekil.purge_bodies locks this row every few seconds, and that must not look like "nothing is due".
    perform from tekil.storage s where s.key_profile = 'time' for no key update;
    if not found then
        return;
    end if;
    added := tekil.add_key_days(now());
    -- Adding scans the default partition, so drops wait for the next call. They share one transaction, because every change
    -- makes all sessions plan their statements again.
    while added = 0 and dropped < 40 and tekil.drop_key_day() loop
        dropped := dropped + 1;
    end loop;
exception when lock_not_available then
    added := 0;
    dropped := 0;
    blocked := true;
end
$$;
grant execute on function tekil.rotate_key_days() to tekil_engine;

-- Adds the missing day partitions of the time profile, from the UTC day of `since` to three days ahead. Returns how many.
-- A day whose keys already went to the default partition stays there.
create or replace function tekil.add_key_days(since timestamptz) returns int
    language plpgsql
    set search_path = pg_catalog
    set timezone = 'UTC'
as $$
declare
    day timestamptz;
    added int := 0;
begin
    for day in select d from generate_series(date_trunc('day', since), now() + interval '3 days', interval '1 day') d
                where to_regclass('tekil.idempotency_record_' || to_char(d, 'YYYYMMDD')) is null
    loop
        continue when exists (select from tekil.idempotency_record_other r
                               where date_trunc('day', tekil.key_time(r.idempotency_key)) = day);
        perform tekil.add_key_partition(to_char(day, 'YYYYMMDD'), format('for values from (%L) to (%L)', day, day + interval '1 day'));
        added := added + 1;
    end loop;
    return added;
end
$$;

-- Adds a partition of the idempotency records. `bound` is SQL, so only the owner's own functions call this.
-- Attaching an empty table takes a weaker lock on the parent than creating it as a partition.
create or replace function tekil.add_key_partition(suffix text, bound text) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    name constant text := 'idempotency_record_' || suffix;
begin
    execute format('create table tekil.%I (like tekil.idempotency_record including defaults including constraints,
                        primary key (merchant_id, idempotency_key))
                    with (autovacuum_vacuum_scale_factor = 0.02, autovacuum_vacuum_threshold = 100000)', name);
    execute format('alter table tekil.idempotency_record attach partition tekil.%I %s', name, bound);
end
$$;

-- Drops the oldest day partition if none of its keys can be claimed or replayed any more. Returns whether it did.
-- Records that are open, have an open case or have not expired move to the default partition.
create or replace function tekil.drop_key_day() returns boolean
    language plpgsql
    set search_path = pg_catalog
    set timezone = 'UTC'
as $$
declare
    name text;
    day_end timestamptz;
begin
    select c.relname, to_date(right(c.relname, 8), 'YYYYMMDD') + interval '1 day' into name, day_end
      from pg_inherits i join pg_class c on c.oid = i.inhrelid
     where i.inhparent = 'tekil.idempotency_record'::text::regclass and c.relname ~ '_[0-9]{8}$' order by c.relname limit 1;
    if (day_end + (select s.key_window from tekil.storage s) + (select coalesce(max(m.key_retention), '0') from tekil.merchant m)
            < now()) is not true then
        return false;
    end if;
    execute format('alter table tekil.idempotency_record detach partition tekil.%I', name);
    execute format($sql$
        insert into tekil.idempotency_record
        select r.* from tekil.%1$I r where r.status in ('Processing', 'Unknown')
        union
        select r.* from tekil.%1$I r where r.status in ('Completed', 'Failed') and r.expires_at >= now() and r.shrunk_at is null
        union
        select r.* from tekil.reconciliation_case c join tekil.%1$I r on r.operation_id = c.operation_id where c.state = 'open'
        $sql$, name);
    execute format('drop table tekil.%I', name);
    update tekil.storage s set keys_dropped_before = greatest(s.keys_dropped_before, day_end);
    return true;
end
$$;

-- Erases provider requests, responses and events that are past their retention, for up to `most` rows of each kind.
-- Returns the largest of those counts. Bodies stay while their payment or refund is open or the payment has an open case;
-- a processed event goes by its own age.
-- A cursor over the payments replaces an index that every attempt would pay for; tekil.kept_body remembers what it skipped,
-- and gets every other operation when it ends.
create or replace function tekil.purge_bodies(most int) returns int
    language plpgsql security definer
    set search_path = pg_catalog
as $$
declare
    settings tekil.storage;
    cutoff timestamptz;
    passed uuid[];
    kept uuid[];
    events int;
begin
    select * into settings from tekil.storage s where s.provider_bodies is not null for no key update skip locked;
    if not found then
        return 0;
    end if;
    cutoff := now() - settings.provider_bodies;
    passed := array(select p.operation_id from tekil.payment p
                     where (p.created_at, p.operation_id) > (settings.bodies_purged_at, settings.bodies_purged_id) and p.created_at < cutoff
                     order by p.created_at, p.operation_id limit most);
    if cardinality(passed) > 0 then
        update tekil.storage set bodies_purged_at = p.created_at, bodies_purged_id = p.operation_id
          from tekil.payment p where p.operation_id = passed[cardinality(passed)];
    end if;
    with due as (
        delete from tekil.kept_body k
         where k.operation_id = any (array(select x.operation_id from tekil.kept_body x where x.due_at <= now() order by x.due_at limit most))
        returning k.operation_id)
    select array(select d.operation_id from due d) into kept;

    with judged as (
        select o.operation_id, o.completed_at,
               o.completed_at < cutoff and not exists (select from tekil.reconciliation_case c
                                                        where c.operation_id = o.payment_id and c.state = 'open') as is_due
          from tekil.operation o where o.operation_id = any (passed || kept)),
    purged as (
        update tekil.stored_attempt a set request_body = case when a.request_body is not null then '' end, answer_body = null
          from judged j where j.is_due and a.operation_id = j.operation_id and (a.request_body <> '' or a.answer_body is not null))
    insert into tekil.kept_body
    select j.operation_id, greatest(now() + interval '1 day', j.completed_at + settings.provider_bodies) from judged j where j.is_due is not true
    on conflict do nothing;

    delete from tekil.provider_event e
     where e.event_id = any (array(select x.event_id from tekil.provider_event x where x.ended_at < cutoff order by x.ended_at limit most));
    get diagnostics events = row_count;
    return greatest(cardinality(passed), cardinality(kept), events);
end
$$;
grant execute on function tekil.purge_bodies(int) to tekil_engine;
