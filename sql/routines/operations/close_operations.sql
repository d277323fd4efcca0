-- needs: operations/final_response
-- Closes the records of the operations that reach a final state: the lease ends, and repeats get the response.
-- A payment's response and claim event are derived from its row, so its record keeps neither.
create or replace function tekil.close_operations(decided tekil.finish_row[], moment timestamptz) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    update tekil.idempotency_record r
       set status = d.becomes, completed_at = moment, (response_status, response_body) = (select * from tekil.final_response(d, r.payment_id)),
           lease_holder = null, locked_until = null, lease_epoch = r.lease_epoch + 1,
           payment_method = null, buyer = null, checkout = null, destination = null, metadata = null,
           description = case when r.kind <> 'transfer' then r.description end,
           claim_event = case when r.payment_id is not null or r.kind in ('withdrawal', 'transfer') then r.claim_event end,
           claimed_by = case when r.payment_id is not null or r.kind in ('withdrawal', 'transfer') then r.claimed_by end
      from unnest(decided) d
     where (r.operation_id, r.merchant_id, r.idempotency_key) = (d.operation_id, d.merchant_id, d.idempotency_key)
       and d.becomes in ('Completed', 'Failed');
end
$$;
revoke all on function tekil.close_operations from public;
grant execute on function tekil.close_operations to tekil_engine;
