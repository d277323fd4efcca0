-- A refund line's own reference. Null if it has none: many files repeat the charge's reference on its refunds.
-- Stripe's reports name the balance transaction, which its events do not, so the two are paired by amount.
-- A basket's line names its item, which can be refunded several times.
create or replace function tekil.refund_reference(line tekil.settlement_line) returns text
    language sql stable
    set search_path = pg_catalog
as $$
    select coalesce(case when line.other_refs ->> 'modification' not like 'txn\_%'
                           then line.other_refs ->> 'modification' end, case
        when not exists (select from tekil.payment p where p.operation_id = line.payment_id and p.provider_reference = line.provider_ref)
         and not exists (select from tekil.settlement_line s
                          where s.payment_id = line.payment_id and s.kind = 'sale' and s.provider_ref = line.provider_ref)
        then line.provider_ref end)
     where line.other_refs -> 'itemRemainder' is null
$$;
revoke all on function tekil.refund_reference(tekil.settlement_line) from public;
grant execute on function tekil.refund_reference(tekil.settlement_line) to tekil_engine;
