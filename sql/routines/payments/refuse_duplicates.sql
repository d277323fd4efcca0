-- needs: payments/accept_row operations/drop_claims
-- Takes back the claims whose invoice another operation has: the key is not burned, an event says why.
-- `winners` have just taken their identity. Who is neither there nor in the answer finds the identity gone meanwhile,
-- or its own, written by a call of the same whose answer was lost: it is tried again.
create or replace function tekil.refuse_duplicates(held tekil.accept_row[], winners uuid[], instance uuid,
    moment timestamptz) returns table (operation_id uuid, first_operation_id uuid)
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    losers uuid[];
    firsts uuid[];
    reasons jsonb[];
begin
    select array_agg(h.operation_id), array_agg(b.operation_id),
           array_agg(jsonb_build_object('code', 'duplicate-operation', 'firstOperationId', b.operation_id))
      into losers, firsts, reasons
      from unnest(held) h
      join tekil.business_identity b on b.merchant_id = h.merchant_id and b.invoice_id = h.invoice_id
       and b.payment_type = h.payment_type
     where h.operation_id <> all (winners) and b.operation_id <> h.operation_id;
    perform tekil.drop_claims(losers, reasons, instance, moment);
    return query select * from unnest(losers, firsts);
end
$$;
revoke all on function tekil.refuse_duplicates(tekil.accept_row[], uuid[], uuid, timestamptz) from public;
grant execute on function tekil.refuse_duplicates(tekil.accept_row[], uuid[], uuid, timestamptz) to tekil_engine;
