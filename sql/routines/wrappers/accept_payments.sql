-- needs: operations/accept_claims
-- tekil.accept_claims as engines of schema 82 call it for charges.
create or replace function tekil.accept_payments(operation_ids uuid[], lease_epochs bigint[], instance uuid,
    announce boolean default true, request_bodies text[] default null, provider_versions int[] default null,
    lease interval default null, margin interval default null)
    returns table (operation_id uuid, outcome text, first_operation_id uuid, response_status smallint, response_body text,
                   send_before text, remaining_us bigint)
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    return query select a.operation_id, a.outcome, a.first_operation_id, a.response_status, a.response_body, a.send_before, a.remaining_us
                   from tekil.accept_claims(true, operation_ids, lease_epochs, instance, announce, request_bodies, provider_versions, lease, margin) a;
end
$$;
revoke all on function tekil.accept_payments from public;
grant execute on function tekil.accept_payments to tekil_engine;
