-- A UUIDv7 that was made at a past moment.
create function pg_temp.id_at(moment timestamptz) returns uuid
    language sql
    return (lpad(to_hex((extract(epoch from moment) * 1000)::bigint), 12, '0') || '7' || substr(replace(gen_random_uuid()::text, '-', ''), 14))::uuid
