-- The reference of a payment's charge that has this id at the provider. An id that is no alias is returned as it is.
create or replace function tekil.charge_reference(payment_id uuid, id text) returns text
    language sql stable
    set search_path = pg_catalog
as $$
    select coalesce((select a.reference from tekil.charge_alias a where a.operation_id = payment_id and a.alias = id), id)
$$;
revoke all on function tekil.charge_reference(uuid, text) from public;
grant execute on function tekil.charge_reference(uuid, text) to tekil_engine;
