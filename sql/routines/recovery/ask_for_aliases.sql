-- Schedules an inquiry for prepared charges that were completed without the provider's response, which has their aliases.
create or replace function tekil.ask_for_aliases(operation_ids uuid[]) returns void
    language sql
    set search_path = pg_catalog
as $$
    insert into tekil.late_inquiry (operation_id, provider_id, due_at, for_aliases)
    select p.operation_id, p.provider_id, clock_timestamp(), true
      from tekil.payment p join tekil.prepared_charge c on c.provider_id = p.provider_id and c.reference = p.provider_reference
     where p.operation_id = any (operation_ids)
    on conflict do nothing
$$;
revoke all on function tekil.ask_for_aliases(uuid[]) from public;
grant execute on function tekil.ask_for_aliases(uuid[]) to tekil_engine;
