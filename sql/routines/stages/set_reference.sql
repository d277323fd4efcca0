-- Gives a staged payment the provider's newest id for it. Events and settlement lines may still use the earlier ones.
-- The alias is late, so that a line that came before the new id was known is matched again.
create or replace function tekil.set_reference(paid tekil.payment, id text) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    if id is null or id = paid.provider_reference then
        return;
    end if;
    update tekil.payment p set provider_reference = id where p.operation_id = paid.operation_id;
    insert into tekil.charge_alias (provider_id, alias, reference, operation_id, is_late)
    select paid.provider_id, paid.provider_reference, id, paid.operation_id, true where paid.provider_reference is not null
    on conflict do nothing;
end
$$;
revoke all on function tekil.set_reference from public;
grant execute on function tekil.set_reference to tekil_engine;
