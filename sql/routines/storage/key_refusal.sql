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
revoke all on function tekil.key_refusal(text) from public;
grant execute on function tekil.key_refusal(text) to tekil_engine;
