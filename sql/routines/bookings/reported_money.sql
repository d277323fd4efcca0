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
revoke all on function tekil.reported_money(text) from public;
grant execute on function tekil.reported_money(text) to tekil_engine;
