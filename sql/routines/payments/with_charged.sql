-- needs: payments/amount_text
-- A payment's JSON, and what was charged of it where that is less than its amount.
create or replace function tekil.with_charged(body text, captured_minor bigint, currency text) returns text
    language plpgsql stable parallel safe
    set search_path = pg_catalog
as $$
begin
    return (select case when captured_minor is null then body
                        else left(body, -1) || ',"chargedAmount":"'
                                 || tekil.amount_text(captured_minor, (select c.exponent from tekil.currency c where c.code = with_charged.currency)) || '"}' end);
end
$$;
revoke all on function tekil.with_charged(text, bigint, text) from public;
grant execute on function tekil.with_charged(text, bigint, text) to tekil_engine;
