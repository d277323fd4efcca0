-- Live records and tombstones have a unique index each, and this trigger keeps a key out of both at once. It runs after the insert and
-- with a new snapshot, so it also sees a record that left the live index meanwhile. The caller's retry then finds the tombstone.
create or replace function tekil.check_tombstones() returns trigger
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    perform from fresh f
      where f.shrunk_at is null
        and (select true from tekil.idempotency_record t
              where t.merchant_id = f.merchant_id and t.idempotency_key = f.idempotency_key and t.shrunk_at is not null);
    if found then
        raise serialization_failure using message = 'the idempotency key already has a tombstone';
    end if;
    return null;
end
$$;
revoke all on function tekil.check_tombstones from public;
