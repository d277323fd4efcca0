-- needs: refunds/refund_text
-- tekil.refund_text for one refund.
create or replace function tekil.refund_json(r tekil.refund) returns text
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    return (select tekil.refund_text(r, c.exponent) from tekil.currency c where c.code = r.currency);
end
$$;
revoke all on function tekil.refund_json from public;
grant execute on function tekil.refund_json to tekil_engine;
