-- The credentials that come with a provider change: a JSON object of hex strings. Anything else gives a row without a value.
create or replace function tekil.credentials_of(secret bytea) returns table (name text, value bytea)
    language plpgsql stable strict rows 2
    set search_path = pg_catalog
as $$
begin
    return query select c.key, decode(c.value, 'hex') from jsonb_each_text(convert_from(secret, 'UTF8')::jsonb) c;
exception when data_exception then
    return query select '', null::bytea;
end
$$;
revoke all on function tekil.credentials_of(bytea) from public;
