-- The payment whose charge has one of these ids at the provider, as far as indexes know it.
create or replace function tekil.payment_of_charge(provider bigint, charges text[]) returns uuid
    language sql stable
    set search_path = pg_catalog
as $$
    select coalesce(
        (select c.operation_id from tekil.prepared_charge c where c.provider_id = provider and c.reference = any (charges) limit 1),
        (select a.operation_id from tekil.charge_alias a
          where a.provider_id = provider and (a.alias = any (charges) or a.reference = any (charges)) limit 1),
        (select min(p.operation_id::text)::uuid from tekil.payment_reference r
          cross join lateral (select * from tekil.payment x where x.operation_id = r.operation_id offset 0) p
          where r.provider_reference = any (charges) and p.provider_id = provider and p.provider_reference = r.provider_reference
            and (select v.kind = 'generic' from tekil.provider v where v.provider_id = provider) -- the others have aliases, which are faster
         having count(distinct p.operation_id) = 1))
$$;
revoke all on function tekil.payment_of_charge from public;
grant execute on function tekil.payment_of_charge to tekil_engine;
