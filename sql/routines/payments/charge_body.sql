-- needs: payments/payment_text payments/with_charged
-- The JSON of a plain charge as it stands, for a response or a message that is stored.
create or replace function tekil.charge_body(id uuid) returns text
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    return (select tekil.with_charged(t.response, p.captured_minor, p.currency)
              from tekil.payment_text t join tekil.payment p using (operation_id) where p.operation_id = id);
end
$$;
revoke all on function tekil.charge_body from public;
grant execute on function tekil.charge_body to tekil_engine;
