-- Entry points that only engines of schema 82 call. The contract migration that excludes those engines drops them.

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
grant execute on function tekil.accept_operations to tekil_engine;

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
grant execute on function tekil.accept_payments to tekil_engine;

-- tekil.make_transfers as engines of schema 82 call it.
create or replace function tekil.make_transfer(merchant bigint, key text, id uuid, version smallint, hash bytea,
    reference text, source bigint, target bigint, amount_minor bigint, currency text, description text, metadata text,
    instance uuid, out outcome text, out first_id uuid, out response_status smallint, out body text)
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    select t.outcome, t.first_id, t.response_status, t.body into outcome, first_id, response_status, body
      from tekil.make_transfers(array[tekil.claim_row(
               merchant_id => merchant, idempotency_key => key, operation_id => id, kind => 'transfer',
               hash_version => version, request_hash => hash, account_id => source, credit_account_id => target,
               invoice_id => reference, invoice_is_number => false, amount_minor => amount_minor, currency => currency,
               description => description, metadata => metadata)], instance) t;
end
$$;
grant execute on function tekil.make_transfer to tekil_engine;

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
grant execute on function tekil.pauses_older_engine to tekil_engine;
