-- Read-only API keys. They have their own table, so that an engine of an earlier release cannot take one for a full key.
create table tekil.merchant_read_key (
    api_key_hash bytea primary key check (length(api_key_hash) = 32),
    merchant_id bigint not null references tekil.merchant,
    created_at timestamptz not null,
    expires_at timestamptz
);
create unique index merchant_read_key_current on tekil.merchant_read_key (merchant_id) where expires_at is null;
comment on column tekil.merchant_read_key.expires_at is 'Null for the current key. Expired hashes stay, so that a revoked key cannot be set again.';
grant select on tekil.merchant_read_key to tekil_engine;
