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
revoke all on function tekil.key_time(text) from public;
grant execute on function tekil.key_time(text) to tekil_engine;
