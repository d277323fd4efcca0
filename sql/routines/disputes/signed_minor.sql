-- A decimal in major units as minor units. Null unless it is exact, and of a known currency and a plausible size.
create or replace function tekil.signed_minor(amount text, currency text) returns bigint
    language sql stable
    set search_path = pg_catalog
as $$
    select m.minor::bigint
      from tekil.currency c
     cross join lateral (select case when amount ~ '^-?[0-9]{1,15}(\.[0-9]{1,8})?$' then amount::numeric end * 10::numeric ^ c.exponent as minor) m
     where c.code = currency and m.minor = trunc(m.minor) and abs(m.minor) <= 1e15
$$;
revoke all on function tekil.signed_minor(text, text) from public;
