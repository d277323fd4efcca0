-- An expired key shrinks to a tombstone, so that a late retry is refused instead of charged again. See docs/storage.md.

-- Shrinks up to `most` expired records to tombstones, which keep the hash, or deletes them if they are expired tombstones.
-- It skips open records, those with an open case and locked ones. Day partitions are left to tekil.rotate_key_days.
create or replace function tekil.expire_keys(most bigint, out shrunk bigint, out deleted bigint)
    language plpgsql security definer
    set search_path = pg_catalog
as $$
begin
    execute format($sql$
        with due as (
            select r.operation_id, r.merchant_id, r.idempotency_key, r.shrunk_at is not null as is_tombstone
              from tekil.%1$I r
             where r.status in ('Completed', 'Failed') and r.expires_at < now()
               and not exists (select from tekil.reconciliation_case c where c.operation_id = r.operation_id and c.state = 'open')
             order by r.expires_at limit $1 for update of r skip locked),
        shrunk as (
            update tekil.%1$I r
               set shrunk_at = clock_timestamp(), expires_at = clock_timestamp() + m.tombstone_retention, response_status = null,
                   response_body = null, description = null, customer_id = null, payment_method = null
              from due d join tekil.merchant m on m.merchant_id = d.merchant_id
             where not d.is_tombstone and (r.operation_id, r.merchant_id, r.idempotency_key) = (d.operation_id, d.merchant_id, d.idempotency_key)
            returning 1),
        gone as (
            delete from tekil.%1$I r using due d
             where d.is_tombstone and (r.operation_id, r.merchant_id, r.idempotency_key) = (d.operation_id, d.merchant_id, d.idempotency_key)
            returning 1)
        select (select count(*) from shrunk), (select count(*) from gone)
        $sql$, (select case s.key_profile when 'time' then 'idempotency_record_other' else 'idempotency_record' end from tekil.storage s))
       into shrunk, deleted using most;
end
$$;
grant execute on function tekil.expire_keys(bigint) to tekil_engine;

-- Why the storage profile refuses a new key; null if it takes it. The text goes to the merchant.
-- The keys of dropped partitions left no tombstones, so they stay refused under every profile.
create or replace function tekil.key_refusal(key text) returns text
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    settings tekil.storage;
    made timestamptz;
begin
    select * into settings from tekil.storage;
    made := tekil.key_time(key);
    return case when settings.key_profile <> 'time'
                then case when made < settings.keys_dropped_before then 'the time inside Idempotency-Key is too old' end
                when made is null then 'this server takes only a UUIDv7 or a ULID as Idempotency-Key'
                when made > now() + interval '1 hour'
                then 'the time inside Idempotency-Key is more than 1 hour in the future; check the client''s clock'
                when made < greatest(now() - settings.key_window, settings.keys_dropped_before)
                then format('the time inside Idempotency-Key is more than %s hours ago',
                            trim_scale(round(extract(epoch from settings.key_window) / 3600, 2))) end;
end
$$;
grant execute on function tekil.key_refusal(text) to tekil_engine;

-- The record of a key, if it has one. Live records and tombstones have separate indexes, so a plain search by key can use neither.
-- It has no SET clause, so that statements inline it. Its body is text, so that * follows the table's new columns.
create or replace function tekil.key_record(merchant bigint, key text) returns setof tekil.idempotency_record
    language sql stable
as $$
    select * from tekil.idempotency_record r
     where r.merchant_id operator(pg_catalog.=) merchant and r.idempotency_key operator(pg_catalog.=) key and r.shrunk_at is null
    union all
    select * from tekil.idempotency_record r
     where r.merchant_id operator(pg_catalog.=) merchant and r.idempotency_key operator(pg_catalog.=) key and r.shrunk_at is not null
    limit 1
$$;
grant execute on function tekil.key_record to tekil_engine;

-- The time inside a UUIDv7 or a ULID, to the second; null for any other key. It is the partition key of the time profile,
-- so its results must never change.
create or replace function tekil.key_time(key text) returns timestamptz
    language plpgsql immutable strict parallel safe
    set search_path = pg_catalog
as $$
declare
    ms bigint := 0;
begin
    if key collate "C" ~ '^[0-9A-Fa-f]{8}-[0-9A-Fa-f]{4}-7[0-9A-Fa-f]{3}-[89ABab][0-9A-Fa-f]{3}-[0-9A-Fa-f]{12}$' then
        return to_timestamp(('x' || substr(key, 1, 8) || substr(key, 10, 4))::bit(48)::bigint / 1000);
    end if;
    if key collate "C" !~ '^[0-7][0-9A-HJKMNP-TV-Za-hjkmnp-tv-z]{25}$' then
        return null;
    end if;
    for place in 1 .. 10 loop
        ms := ms * 32 + strpos('0123456789ABCDEFGHJKMNPQRSTVWXYZ', upper(substr(key, place, 1) collate "C")) - 1;
    end loop;
    return to_timestamp(ms / 1000);
end
$$;
grant execute on function tekil.key_time(text) to tekil_engine;
