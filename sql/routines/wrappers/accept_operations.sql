-- needs: operations/accept_claims
-- tekil.accept_claims as engines of schema 82 call it.
create or replace function tekil.accept_operations(kind text, operation_ids uuid[], lease_epochs bigint[], instance uuid,
    announce boolean default true, request_bodies text[] default null, provider_versions int[] default null,
    lease interval default null, margin interval default null)
    returns table (operation_id uuid, outcome text, first_operation_id uuid, response_status smallint, response_body text,
                   send_before text, remaining_us bigint, payment_reference text)
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    return query select * from tekil.accept_claims(kind in ('payment', 'authorization', 'checkout'),
        operation_ids, lease_epochs, instance, announce, request_bodies, provider_versions, lease, margin);
end
$$;
revoke all on function tekil.accept_operations from public;
grant execute on function tekil.accept_operations to tekil_engine;
