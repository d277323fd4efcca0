-- needs: operations/drop_claims
-- Drops the claims whose invoice another operation has, which frees their keys, and returns them. A claim that is not returned
-- finds the invoice free again, or taken by an earlier call for itself whose response was lost.
create or replace function tekil.refuse_duplicates(losers uuid[], instance uuid, moment timestamptz)
    returns table (operation_id uuid, first_operation_id uuid)
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    refused uuid[];
    firsts uuid[];
    reasons jsonb[];
begin
    select array_agg(r.operation_id), array_agg(b.operation_id),
           array_agg(jsonb_build_object('code', 'duplicate-operation', 'firstOperationId', b.operation_id))
      into refused, firsts, reasons
      from unnest(losers) as l (operation_id)
      join tekil.idempotency_record r on r.operation_id = l.operation_id
     cross join lateral (select x.operation_id from tekil.business_identity x
                          where x.merchant_id = r.merchant_id and x.invoice_id = r.invoice_id collate "C"
                            and x.payment_type = r.payment_type collate "C" offset 0) b
     where b.operation_id <> r.operation_id;
    perform tekil.drop_claims(refused, reasons, instance, moment);
    return query select * from unnest(refused, firsts);
end
$$;
revoke all on function tekil.refuse_duplicates from public;
grant execute on function tekil.refuse_duplicates to tekil_engine;
