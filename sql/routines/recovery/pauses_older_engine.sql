-- needs: operations/claim_row operations/internal_key
-- Whether a pause stops this claim of an engine of schema 82, whose own statement does not check for one. Such an engine also claims
-- the requests that it writes again after lost commits; their ids, which begin with the time, are older than the pause.
create or replace function tekil.pauses_older_engine(claim tekil.claim_row, instance uuid) returns boolean
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    return claim.idempotency_key <> tekil.internal_key(claim.operation_id) and exists (
        select from tekil.outgoing_pause p join tekil.engine_instance i on i.instance_id = instance and i.schema_version = 82
         where p.only_row and substr(uuid_send(claim.operation_id), 1, 6) >= substr(int8send((extract(epoch from p.since) * 1000)::bigint), 3));
end
$$;
revoke all on function tekil.pauses_older_engine from public;
grant execute on function tekil.pauses_older_engine to tekil_engine;
