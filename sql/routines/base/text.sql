-- Amounts, times and ids as text for machines, and the checks of text that comes from outside. None depends on a
-- locale.

-- Whole minor units as text for machines: the currency's decimals, a dot and no grouping. One expression, so that a
-- statement takes it in instead of calling it a row; 1e-2 is exact, for it is numeric.
create or replace function tekil.amount_text(amount_minor bigint, exponent int) returns text
    language sql immutable strict parallel safe
    return (amount_minor::numeric * ('1e-' || exponent::text)::numeric)::text;
grant execute on function tekil.amount_text(bigint, int) to tekil_engine;

-- An instant for machines: RFC 3339 in UTC with microseconds.
create or replace function tekil.utc_text(at timestamptz) returns text
    language sql stable strict parallel safe
    return to_char(at at time zone 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS.US"Z"');
grant execute on function tekil.utc_text(timestamptz) to tekil_engine;

-- Minor units as a decimal number with a point, such as 12.50. Unlike tekil.amount_text, it takes sums beyond 64 bits.
create or replace function tekil.decimal_text(minor numeric, exponent int) returns text
    language sql immutable
return (minor * ('1e-' || exponent::text)::numeric)::text;

-- The day that a text names as YYYY-MM-DD, or null.
create or replace function tekil.parse_day(given text) returns date
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    return case when given ~ '^2[0-9]{3}-[0-9]{2}-[0-9]{2}$' then given::date end;
exception when datetime_field_overflow then
    return null;
end
$$;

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

-- The amount in a provider's JSON object, in minor units. No row if the object has no exact, positive amount.
create or replace function tekil.reported_money(body text) returns table (amount_minor bigint, currency text)
    language plpgsql stable strict rows 1
    set search_path = pg_catalog
as $$
begin
    return query
    select m.minor::bigint, c.code
      from tekil.currency c cross join lateral (select (body::jsonb ->> 'amount')::numeric * 10::numeric ^ c.exponent as minor) m
     where c.code = body::jsonb ->> 'currency' and m.minor = trunc(m.minor) and m.minor between 1 and 1e15;
exception when data_exception then
    return;
end
$$;
grant execute on function tekil.reported_money(text) to tekil_engine;

-- The UUID that a text is; null where it is none.
create or replace function tekil.uuid_of(words text) returns uuid
    language plpgsql immutable -- keeps its plan between calls, which bulk actions make by the thousand
    set search_path = pg_catalog
as $$
begin
    return case when words ~ '^[0-9a-fA-F]{8}(-[0-9a-fA-F]{4}){3}-[0-9a-fA-F]{12}$' then words::uuid end;
end
$$;
grant execute on function tekil.uuid_of(text) to tekil_engine;

-- What is wrong with a text that a person wrote: text_missing, text_invalid (too long, or control characters), or null.
create or replace function tekil.text_problem(words text, most int, needed boolean) returns text
    language sql immutable
    set search_path = pg_catalog
as $$
    select case when coalesce(btrim(words, E' \t\r\n'), '') = '' then case when needed or words <> '' then 'text_missing' end
                when length(words) > most or words ~ E'[\x01-\x08\x0b\x0c\x0e-\x1f\x7f]' then 'text_invalid' end
$$;
