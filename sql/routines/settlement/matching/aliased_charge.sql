-- The charge that a settlement line names by an alias: in its provider reference, or else in its transaction id.
-- iyzico numbers payments and transactions separately, so one number can be both. It is no alias if it is a known
-- reference, if the line has a transaction id beside it, or if the line names another operation.
-- It has no settings of its own, so that a statement over a batch can inline it.
create or replace function tekil.aliased_charge(provider bigint, provider_ref text, transaction_ref text, named_operation uuid)
    returns table (reference text)
    language sql stable
begin atomic
    select a.reference from tekil.charge_alias a
     where a.provider_id = provider and a.alias = coalesce(provider_ref, transaction_ref)
       and (a.alias !~ '^[0-9]+$'
            or (provider_ref <> transaction_ref) is not true
               and not exists (select from tekil.charge_alias o where o.provider_id = provider and o.reference = provider_ref)
               and a.operation_id = coalesce((select r.operation_id from tekil.refund r where r.refund_id = named_operation),
                                             named_operation, a.operation_id))
    offset 0;
end;
revoke all on function tekil.aliased_charge(bigint, text, text, uuid) from public;
grant execute on function tekil.aliased_charge(bigint, text, text, uuid) to tekil_engine;
