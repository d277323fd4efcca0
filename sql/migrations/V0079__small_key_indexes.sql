-- Random idempotency keys touch a different index page each time, so new keys go into small indexes. See docs/storage.md.

-- Replaced by sql/routines/storage/check_tombstones.sql.
create function tekil.check_tombstones() returns trigger language plpgsql as $$ begin return null; end $$;

-- The partitions of the other profiles keep their primary keys.
do $$
begin
    if (select s.key_profile from tekil.storage s) = 'plain' then
        alter table tekil.idempotency_record drop constraint idempotency_record_pkey;
        create unique index idempotency_record_live on tekil.idempotency_record (idempotency_key, merchant_id) where shrunk_at is null;
        create unique index idempotency_record_tombstone on tekil.idempotency_record (idempotency_key, merchant_id)
            where shrunk_at is not null;
        create trigger one_record_per_key after insert on tekil.idempotency_record
            referencing new table as fresh for each statement execute function tekil.check_tombstones();
    end if;
end
$$;

alter table tekil.payment add key_generation smallint not null default 0;
alter table tekil.payment alter key_generation
    set default least(coalesce(pg_sequence_last_value('tekil.key_event_event_id_seq'), 0) >> 21, 32767);
comment on column tekil.payment.key_generation is
    'Rises about every 500,000 payments, and leads the index of keys. Search for a key in tekil.payment_by_key.';
drop index tekil.payment_key;
create index payment_key on tekil.payment (key_generation, idempotency_key);
