-- needs: console/version records/payment_summary
-- A payment's shown status, effective amount and cost. See tekil.payment_summary.
create function console.payment_summary(id uuid) returns jsonb
    language plpgsql stable security definer cost 1000
    set search_path = pg_catalog
as $$
begin
    return (select tekil.payment_summary(p) from tekil.payment p where p.operation_id = id);
end
$$;
revoke all on function console.payment_summary(uuid) from public;
grant execute on function console.payment_summary(uuid) to tekil_support, tekil_auditor, tekil_admin;
