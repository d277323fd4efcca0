-- needs: operations/operation
-- A payment's status as its merchant sees it: what tekil.status_rule makes of the latest operation that has a rule.
-- tekil.payment.status keeps the four states on which the ledger, settlement and reports depend.
create or replace function tekil.merchant_status(id uuid) returns text
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    return (select s.payment_status from tekil.operation o join tekil.status_rule s on (s.kind, s.state) = (o.kind, o.status)
             where o.payment_id = id order by o.created_at desc limit 1);
end
$$;
revoke all on function tekil.merchant_status from public;
grant execute on function tekil.merchant_status to tekil_engine;
