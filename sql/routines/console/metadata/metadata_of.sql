-- needs: console/people/reads_customers
-- The metadata of the payment, refund, transfer or withdrawal with this id, by name. None for a caller who may not read customer data.
create function console.metadata_of(id uuid) returns table (name text, value text)
    language sql stable security definer rows 5
    set search_path = pg_catalog
as $$
    select e.key, e.value
      from json_each_text(coalesce((select p.metadata from tekil.payment p where p.operation_id = id),
                                   (select f.metadata from tekil.refund f where f.refund_id = id),
                                   (select t.metadata from tekil.merchant_transfer t where t.transfer_id = id),
                                   (select w.metadata from tekil.withdrawal w where w.withdrawal_id = id))::json) e
     where console.reads_customers()
$$;
revoke all on function console.metadata_of from public;
grant execute on function console.metadata_of to tekil_support, tekil_auditor, tekil_admin;
