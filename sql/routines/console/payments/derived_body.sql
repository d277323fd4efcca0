-- needs: console/version payments/payment_text
-- A body that is derived from its payment, for the views that show bodies: requested, response or charge.
-- A saved card's token is left out, although it is encrypted.
create function console.derived_body(operation_id uuid, body text) returns text
    language sql stable security definer
    set search_path = pg_catalog
as $$
    select case body when 'requested' then t.requested
                     when 'response' then case when t.is_staged then tekil.staged_json(t.operation_id, false) else t.response end
                     when 'charge' then t.charge end
      from tekil.payment_text t where t.operation_id = derived_body.operation_id
$$;
revoke all on function console.derived_body(uuid, text) from public;
grant execute on function console.derived_body(uuid, text) to tekil_support, tekil_auditor, tekil_admin;
