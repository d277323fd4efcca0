-- Storage profiles for idempotency records, retention periods and autovacuum settings.

create table tekil.storage (
    is_only             boolean primary key default true check (is_only),
    key_profile         text not null default 'plain' check (key_profile in ('plain', 'time', 'hash')),
    key_partitions      int not null default 8 check (key_partitions between 2 and 64),
    -- A tombstone lives for at least two days, so a key always leaves the window before its record is deleted.
    key_window          interval not null default '24 hours' check (key_window between '1 hour' and '24 hours'),
    keys_dropped_before timestamptz not null default '-infinity',
    provider_bodies     interval check (provider_bodies >= '1 day'),
    inbox               interval not null default '7 days' check (inbox >= '1 day'),
    uploads             interval check (uploads >= '1 day'),
    bodies_purged_at    timestamptz not null default '-infinity',
    bodies_purged_id    uuid not null default '00000000-0000-0000-0000-000000000000'
) with (fillfactor = 10);
comment on column tekil.storage.keys_dropped_before is 'Older keys stay refused, even if the window grows or the clock goes back.';
comment on column tekil.storage.provider_bodies is 'Null: kept for ever.';
comment on column tekil.storage.uploads is 'Of imported files. Null: kept for ever.';
comment on column tekil.storage.bodies_purged_at is 'With bodies_purged_id: the last payment that the purge has passed.';
-- An upgrade deletes nothing that was kept so far.
insert into tekil.storage (provider_bodies, uploads)
select k.period, k.period
  from (select case when not exists (select from tekil.payment) and not exists (select from tekil.idempotency_record)
                         and not exists (select from tekil.settlement_upload)
                    then interval '400 days' end as period) k;
grant select on tekil.storage to tekil_engine;

-- Payments whose bodies the purge had to leave, because they were still in use.
create table tekil.kept_body (
    operation_id uuid primary key,
    due_at       timestamptz not null
);
create index kept_body_due on tekil.kept_body (due_at);
create index refund_attempt_body on tekil.refund_attempt (ended_at) where request_body <> '' or answer_body is not null;
create index provider_event_ended on tekil.provider_event (ended_at) where ended_at is not null;

-- The time inside a UUIDv7 or a ULID, to the second; null for any other key. It is the partition key of the time profile,
-- so its results must never change.
create function tekil.key_time(key text) returns timestamptz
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
revoke all on function tekil.key_time(text) from public;
grant execute on function tekil.key_time(text) to tekil_engine;

-- By default a table is vacuumed after a fifth of it has changed, so the dead rows and the length of a run grow with it.
do $$
declare
    name text;
begin
    -- Each payment leaves a dead row version in these.
    foreach name in array array['idempotency_record', 'payment', 'provider_attempt', 'balance_reservation'] loop
        execute format('alter table tekil.%I set (autovacuum_vacuum_scale_factor = 0.02, autovacuum_vacuum_threshold = 100000,
                            autovacuum_vacuum_insert_scale_factor = 0, autovacuum_vacuum_insert_threshold = 1000000)', name);
    end loop;
    -- These mostly grow. Their runs freeze the new pages and read no index.
    foreach name in array array['business_identity', 'payment_state_change', 'key_event', 'ledger_transaction', 'ledger_entry',
                                'settlement_line'] loop
        execute format('alter table tekil.%I set (autovacuum_vacuum_insert_scale_factor = 0,
                            autovacuum_vacuum_insert_threshold = 1000000)', name);
    end loop;
    alter table tekil.processed_message set (autovacuum_vacuum_scale_factor = 0.02, autovacuum_vacuum_threshold = 50000);
end
$$;
