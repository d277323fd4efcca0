-- needs: operations/finish_row
-- Locks an operation's record, and returns its change to a state that no provider call has decided.
create or replace function tekil.decided_row(id uuid, becomes text, response_body text default null) returns tekil.finish_row
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    decided tekil.finish_row;
begin
    select 1, id, r.kind, r.merchant_id, r.idempotency_key, r.amount_minor, r.currency, null, null, null, null, null, false, false,
           r.status, becomes, decided_row.response_body
      into decided from tekil.idempotency_record r where r.operation_id = id for no key update;
    return decided;
end
$$;
revoke all on function tekil.decided_row from public;
grant execute on function tekil.decided_row to tekil_engine;
