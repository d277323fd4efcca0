-- needs: console/people/reads_customers metadata/without_metadata payments/payment_text compact/provider_attempt
-- A body that is derived from its payment, for the views that show bodies: requested, response, charge or capture.
-- A saved card's token is left out, although it is encrypted. So is the metadata, unless the caller may read customer data.
create function console.derived_body(operation_id uuid, body text) returns text
    language sql stable security definer
    set search_path = pg_catalog
as $$
    select case when console.reads_customers() then d.text else tekil.without_metadata(d.text) end
      from tekil.payment_text t
     cross join lateral (select
           case body when 'requested' then t.requested
                     when 'response' then case when t.is_staged then tekil.staged_json(t.operation_id, false) else t.response end
                     when 'charge' then t.charge
                     when 'capture' then (select a.answer_body from tekil.provider_attempt a
                                           where a.operation_id = t.operation_id and a.is_derived) end) d (text)
     where t.operation_id = derived_body.operation_id
$$;
revoke all on function console.derived_body(uuid, text) from public;
grant execute on function console.derived_body(uuid, text) to tekil_support, tekil_auditor, tekil_admin;
