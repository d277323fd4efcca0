-- needs: payments/amount_text payments/utc_text
-- An object's JSON with its latest correction, if it has one. Stored responses never get it.
create or replace function tekil.with_correction(body text, id uuid) returns text
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    return coalesce((
        select left(body, -1) || ',"correction":{"outcome":"' || c.outcome || '","amount":"' || tekil.amount_text(c.amount_minor, u.exponent)
               || '","at":"' || tekil.utc_text(c.at) || coalesce('","bookedRefundId":"' || c.booked_refund_id, '') || '"}}'
          from tekil.correction c join tekil.currency u on u.code = c.currency
         where c.object_id = id order by c.sequence desc limit 1), body);
end
$$;
revoke all on function tekil.with_correction from public;
grant execute on function tekil.with_correction to tekil_engine;
