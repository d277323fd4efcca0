-- Step 1 of every operation: claim its idempotency key.
--
-- A key takes effect once, because its record is unique by merchant and key. Of any number of requests with one key, on
-- any engines, one insert wins. The record holds the whole request, so that any engine can continue without the client.
-- It also holds the request's hash, and a lease for the engine that won. Every later step locks the record first.
--
-- A retry loses the insert and changes nothing. The engine responds to it from the record (tekil.key_response):
--   the hash differs            422, because the key belongs to another request
--   the operation has ended     the first response again, byte for byte
--   it is Processing or Unknown 409, and the client repeats the request later
--   the response has expired    409, with the address of the result
--
-- The claim commits alone and moves no money. The next step is accept.sql.

-- Stores each request whose key is free, under a lease for `instance`, and returns those that it stored.
-- Keys are inserted in order, so that two batches cannot deadlock.
create or replace function tekil.claim_keys(claims tekil.claim_row[], instance uuid, lease interval)
    returns table (operation_id uuid, provider_id bigint)
    language plpgsql
as $$
declare
    moment constant timestamptz := clock_timestamp();
begin
    return query
    insert into tekil.idempotency_record as r (
           merchant_id, idempotency_key, operation_id, kind, payment_id, hash_version, request_hash,
           account_id, credit_account_id, provider_id, amount_minor, currency,
           customer_id, payment_type, invoice_id, invoice_is_number, description, metadata,
           payment_method, buyer, checkout, destination,
           status, lease_holder, locked_until, lease_epoch,
           created_at, claimed_by, claim_event,
           expires_at)
    select c.merchant_id, c.idempotency_key, c.operation_id, c.kind, c.payment_id, c.hash_version, c.request_hash,
           c.account_id, c.credit_account_id, c.provider_id, c.amount_minor, c.currency,
           c.customer_id, c.payment_type, c.invoice_id, c.invoice_is_number, c.description, c.metadata,
           c.payment_method, c.buyer, c.checkout, c.destination,
           'Processing', instance, moment + lease, 1,
           moment, instance, nextval('tekil.key_event_event_id_seq'),
           moment + (select m.key_retention from tekil.merchant m where m.merchant_id = c.merchant_id)
      from unnest(claims) c
       -- Some key profiles (docs/storage.md) drop old records whole. A key that is old enough to be one is refused.
     where case when (select s.key_profile = 'time' or isfinite(s.keys_dropped_before) from tekil.storage s)
                then c.idempotency_key = tekil.internal_key(c.operation_id)
                     or tekil.key_refusal(c.idempotency_key) is null
                else true end
       -- A payment needs a payer, and its merchant may have no default account.
       and (c.kind not in ('payment', 'authorization') or num_nonnulls(c.account_id, c.payment_method) > 0)
       and (c.kind not in ('refund', 'withdrawal') or not tekil.pauses_older_engine(c, instance))
       -- An expired record shrinks to a tombstone, which the unique index of the plain profile does not cover.
       and (select true from tekil.idempotency_record t
             where (select s.key_profile = 'plain' from tekil.storage s) and t.merchant_id = c.merchant_id
               and t.idempotency_key = c.idempotency_key and t.shrunk_at is not null) is null
       -- A retry must not run again after its record is gone. A payment that still holds its invoice needs no such
       -- search, because the accept refuses a second one. Only a failed or corrected payment has released it.
       and case when c.kind in ('payment', 'authorization', 'checkout')
                 and (select true
                        from (select x.operation_id, x.status from tekil.payment x
                               where x.invoice_id = c.invoice_id offset 0) p
                       where p.status = 'Failed'
                          or (select true from tekil.correction k where k.object_id = p.operation_id limit 1)
                       limit 1) is null
                then true
                else tekil.earlier_result(c.merchant_id, c.idempotency_key, c.kind, c.payment_id, c.invoice_id,
                                          c.payment_type, c.amount_minor, c.currency) is null end
     order by c.merchant_id, c.idempotency_key collate "C"
        on conflict do nothing -- without a target, because each key profile has its own indexes
    returning r.operation_id, r.provider_id;
end
$$;
grant execute on function tekil.claim_keys to tekil_engine;

-- A key's record with its response, whether the body is stored or derived from the payment. on_repeat is what a retry
-- gets now: replay, expired, or duplicate while the first request is still open.
-- A checkout's 202 is not final: its status and body follow the payment.
create or replace view tekil.key_response as
select r.merchant_id, r.idempotency_key, r.operation_id, r.provider_id, r.hash_version, r.request_hash, r.status,
       r.lease_holder, r.lease_epoch, r.locked_until, r.created_at, r.expires_at, r.shrunk_at,
       case when r.response_status = 202
            then (select case when p.stage in ('Authorized', 'Completed') then 201
                              when p.status = 'Failed' then 402
                              else 202 end::smallint
                    from tekil.payment p where p.operation_id = r.operation_id)
            else r.response_status end as response_status,
       case when r.response_status is not null
            then coalesce(r.response_body, (select t.response from tekil.payment_text t
                                             where t.operation_id = coalesce(r.payment_id, r.operation_id)))
       end as response_body,
       r.account_id,
       case when r.shrunk_at is not null or r.response_status is not null and r.expires_at < statement_timestamp()
            then 'expired'
            when r.response_status is not null then 'replay'
            else 'duplicate' end as on_repeat,
       r.kind
  from tekil.idempotency_record r;
grant select on tekil.key_response to tekil_engine;

-- tekil.key_response for one key. Live records and tombstones have separate indexes, so each has its own branch.
create or replace function tekil.key_response_of(merchant bigint, key text) returns setof tekil.key_response
    language sql stable
begin atomic
    select * from tekil.key_response r
     where r.merchant_id = merchant and r.idempotency_key = key and r.shrunk_at is null
    union all
    select * from tekil.key_response r
     where r.merchant_id = merchant and r.idempotency_key = key and r.shrunk_at is not null
    limit 1;
end;
grant execute on function tekil.key_response_of to tekil_engine;

-- The response to a transfer or a new wallet that did not get its key. Outcomes: replay | mismatch | expired |
-- duplicate | done (this very request, whose commit was in doubt) | key_refused (the body is the reason).
-- For the kinds that call a provider, the statement operations.read_back decides the same.
create or replace function tekil.repeat_of(claim tekil.claim_row,
    out outcome text, out first_id uuid, out response_status smallint, out body text)
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    known tekil.key_response;
    has_record boolean;
    earlier uuid;
begin
    select * into known from tekil.key_response_of(claim.merchant_id, claim.idempotency_key);
    has_record := found;

    if known.request_hash is distinct from claim.request_hash then
        earlier := tekil.earlier_result(claim.merchant_id, claim.idempotency_key, claim.kind, claim.payment_id,
                                        claim.invoice_id, claim.payment_type, claim.amount_minor, claim.currency);
    end if;
    if earlier is not null and (known.hash_version = 0 or earlier is distinct from known.operation_id) then
        outcome := 'expired';
        first_id := earlier;
        return;
    end if;

    if not has_record then
        outcome := 'key_refused';
        body := tekil.key_refusal(claim.idempotency_key);
        if body is null then
            raise exception 'the key was released meanwhile' using errcode = '40001';
        end if;
        return;
    end if;

    outcome := case
        when (known.hash_version, known.request_hash) <> (claim.hash_version, claim.request_hash) then 'mismatch'
        when known.operation_id = claim.operation_id then 'done'
        else known.on_repeat end;
    first_id := known.operation_id;
    response_status := known.response_status;
    body := known.response_body;
end
$$;
grant execute on function tekil.repeat_of to tekil_engine;

-- The operation that the same request made under this key, for a key whose record is gone or has lost its hash.
-- It compares only members that an erasure keeps. `reference_` is a payment's invoice.
-- The keys of refunds and wallets can never be used again; see payments.target and tekil.open_wallet.
create or replace function tekil.earlier_result(merchant bigint, key text, of_kind text, payment uuid, reference_ text,
    of_type text, amount bigint, in_currency text) returns uuid
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    if of_kind in ('payment', 'authorization', 'checkout') then
        return (select p.operation_id
                  from (select * from tekil.payment x where x.invoice_id = reference_ offset 0) p
                 where (p.merchant_id, p.idempotency_key, p.payment_type, p.amount_minor, p.currency)
                     = (merchant, key, of_type, amount, in_currency)
                 order by p.created_at desc limit 1);
    elsif of_kind in ('capture', 'cancellation') then
        return (select s.operation_id
                  from (select * from tekil.payment_step x where x.payment_id = payment offset 0) s
                 where (s.merchant_id, s.merchant_key, s.kind, s.amount_minor) = (merchant, key, of_kind, amount)
                 order by s.created_at desc limit 1);
    elsif of_kind = 'withdrawal' then
        return (select w.withdrawal_id
                  from (select * from tekil.withdrawal x where x.idempotency_key = key offset 0) w
                 where (w.merchant_id, w.reference, w.amount_minor, w.currency)
                     = (merchant, reference_, amount, in_currency)
                 order by w.created_at desc limit 1);
    elsif of_kind = 'transfer' then
        return (select t.transfer_id
                  from (select * from tekil.merchant_transfer x where x.idempotency_key = key offset 0) t
                 where (t.merchant_id, t.reference, t.amount_minor, t.currency)
                     = (merchant, reference_, amount, in_currency)
                 order by t.created_at desc limit 1);
    end if;
    return null;
end
$$;
grant execute on function tekil.earlier_result to tekil_engine;

-- Deletes claims that the accept has refused, which frees their keys, and records why. The event of the claim itself
-- was derived from the record, so it is stored now.
create or replace function tekil.drop_claims(operation_ids uuid[], reasons jsonb[], instance uuid, moment timestamptz)
    returns void
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    with dropped as (
        delete from tekil.idempotency_record r using unnest(operation_ids, reasons) as i (operation_id, reason)
         where r.operation_id = i.operation_id
           and not exists (select from tekil.operation o where o.operation_id = i.operation_id)
        returning r.*, i.reason),
    claims as (
        insert into tekil.key_event (event_id, merchant_id, idempotency_key, operation_id, kind, instance_id, at)
        overriding system value
        select d.claim_event, d.merchant_id, d.idempotency_key, d.operation_id, 'claimed', d.claimed_by, d.created_at
          from dropped d where d.claim_event is not null)
    insert into tekil.key_event (merchant_id, idempotency_key, operation_id, kind, instance_id, facts, at)
    select d.merchant_id, d.idempotency_key, d.operation_id, 'refused', instance, d.reason, moment from dropped d;
end
$$;
grant execute on function tekil.drop_claims(uuid[], jsonb[], uuid, timestamptz) to tekil_engine;

-- The key of an operation that no merchant requested. A merchant's keys are ASCII, so none can equal it.
create or replace function tekil.internal_key(id uuid) returns text
    language sql immutable parallel safe
    return '§' || id::text;
grant execute on function tekil.internal_key to tekil_engine;

-- A request as tekil.claim_keys stores it.
create type tekil.claim_row as (
    merchant_id bigint, idempotency_key text, operation_id uuid, kind text, payment_id uuid, hash_version smallint,
    request_hash bytea, account_id bigint, provider_id bigint, customer_id text, payment_type text, invoice_id text,
    invoice_is_number boolean, amount_minor bigint, currency text, description text, payment_method text, buyer text,
    credit_account_id bigint, checkout text, destination text, metadata text);
