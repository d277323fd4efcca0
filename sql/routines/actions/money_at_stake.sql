-- What limits are held to: the money that a request moves, or that it lets go, whichever is more. A payment that is resolved as charged with a
-- cent gives all the rest back to whoever should have paid.
create or replace function tekil.money_at_stake(amount_minor bigint, effect jsonb) returns bigint
    language sql immutable
    set search_path = pg_catalog
as $$
    select greatest(amount_minor, (effect #>> '{reservation,releasedMinor}')::bigint, (effect ->> 'releasedMinor')::bigint)
$$;
revoke all on function tekil.money_at_stake(bigint, jsonb) from public;
