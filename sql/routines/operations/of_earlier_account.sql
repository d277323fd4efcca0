-- Whether an attempt went, or may have gone, to an earlier account at its provider. The current account knows nothing of it.
create or replace function tekil.of_earlier_account(provider_version int, started_at timestamptz, account_version int,
    switched_until timestamptz) returns boolean
    language sql immutable parallel safe
    return coalesce(provider_version < account_version, started_at < switched_until, false);
revoke all on function tekil.of_earlier_account(int, timestamptz, int, timestamptz) from public;
grant execute on function tekil.of_earlier_account(int, timestamptz, int, timestamptz) to tekil_engine;
