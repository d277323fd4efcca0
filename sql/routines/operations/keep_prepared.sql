-- needs: operations/attempt_row
-- Stores the provider's ids of prepared charges. The caller holds the records.
create or replace function tekil.keep_prepared(held tekil.attempt_row[]) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    perform from tekil.payment p where p.operation_id = any (array(select h.operation_id from unnest(held) h where h.reference is not null))
      order by p.operation_id for no key update;
    with kept as (
        update tekil.payment p set provider_reference = h.reference
          from unnest(held) h, tekil.provider v
         where p.operation_id = h.operation_id and h.reference is distinct from p.provider_reference and h.reference is not null
           and v.provider_id = p.provider_id and v.version = h.provider_version
        returning p.provider_id, p.provider_reference, p.operation_id),
    steps as (update tekil.payment_step s set provider_reference = k.provider_reference from kept k where s.operation_id = k.operation_id)
    insert into tekil.prepared_charge (provider_id, reference, operation_id) select * from kept on conflict do nothing;
end
$$;
revoke all on function tekil.keep_prepared(tekil.attempt_row[]) from public;
grant execute on function tekil.keep_prepared(tekil.attempt_row[]) to tekil_engine;
