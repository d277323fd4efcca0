-- A refund line's own reference. Null if it has none: many files repeat the charge's reference on its refunds.
create or replace function tekil.refund_reference(line tekil.settlement_line) returns text
    language sql stable
    set search_path = pg_catalog
as $$
    select coalesce(line.other_refs ->> 'modification', case
        when not exists (select from tekil.payment p where p.operation_id = line.payment_id and p.provider_reference = line.provider_ref)
         and not exists (select from tekil.settlement_line s
                          where s.payment_id = line.payment_id and s.kind = 'sale' and s.provider_ref = line.provider_ref)
        then line.provider_ref end)
$$;
revoke all on function tekil.refund_reference(tekil.settlement_line) from public;
grant execute on function tekil.refund_reference(tekil.settlement_line) to tekil_engine;
