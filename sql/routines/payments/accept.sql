-- needs: payments/lock_claims payments/refuse_duplicates payments/payers_have_enough payments/fold_balances payments/write_acceptance payments/write_declines operations/stored_acceptance payments/utc_text
-- Accepts claimed operations of one batch, in arrival order: the business identity is taken, the payer's money is
-- reserved over the locked balance, and the payment exists. Locks: records, identities, accounts, each in key order.
-- Outcomes: accepted | declined (with the stored answer) | duplicate (claim deleted) | lost (lease) | again (later).
-- Asked again after a lost answer, it tells what the first call did.
-- announce: write PaymentRequested. A request body and its provider version ask for the first attempt in the same transaction;
-- send_before and remaining_us are set if this call opened it, as by tekil.open_attempts.
create or replace function tekil.accept_payments(operation_ids uuid[], lease_epochs bigint[], instance uuid,
    announce boolean default true, request_bodies text[] default null, provider_versions int[] default null,
    lease interval default null, margin interval default null)
    returns table (operation_id uuid, outcome text, first_operation_id uuid, response_status smallint, response_body text,
                   send_before text, remaining_us bigint)
    language plpgsql
    set search_path = pg_catalog
as $$
#variable_conflict use_column
declare
    held tekil.accept_row[] := tekil.lock_claims(operation_ids, lease_epochs);
    moment timestamptz := clock_timestamp();
    winners uuid[];
    refused uuid[] := '{}';
    accepted int;
    told uuid[];
begin
    with taken as (
        insert into tekil.business_identity (merchant_id, invoice_id, payment_type, operation_id)
        select h.merchant_id, h.invoice_id, h.payment_type, h.operation_id from unnest(held) h
         order by h.merchant_id, h.invoice_id collate "C", h.payment_type collate "C", h.arrival
        on conflict do nothing
        returning operation_id)
    select coalesce(array_agg(taken.operation_id), '{}') into winners from taken;

    if cardinality(winners) < cardinality(held) then
        -- A new statement: the row that was waited for is not in the insert's own snapshot.
        return query
        select d.operation_id, 'duplicate', d.first_operation_id, null::smallint, null::text, null::text, null::bigint
          from tekil.refuse_duplicates(held, winners, instance, moment) d;
        refused := array(select h.operation_id from unnest(held) h where h.operation_id <> all (winners));
        held := array(select h from unnest(held) h where h.operation_id = any (winners));
    end if;

    if not tekil.payers_have_enough(held) then
        held := tekil.fold_balances(held);
    end if;
    return query
    select w.operation_id, 'accepted', null::uuid, null::smallint, null::text, tekil.utc_text(w.send_before),
           (extract(epoch from w.send_before - clock_timestamp()) * 1000000)::bigint
      from tekil.write_acceptance(held, instance, moment, request_bodies, provider_versions, lease, margin) w;
    get diagnostics accepted = row_count;
    if announce and accepted > 0 then
        insert into tekil.outbox_message (operation_id, sequence, kind, next_at, created_at)
        select h.operation_id, 1, 'PaymentRequested', moment, moment from unnest(held) h where h.decline_code is null;
    end if;
    if accepted = cardinality(operation_ids) then
        return;
    end if;
    if accepted < cardinality(held) then
        perform tekil.write_declines(array(select h from unnest(held) h where h.decline_code is not null), instance, moment);
    end if;

    -- The rest is told from its record: declined now or before, accepted before, or lost.
    told := array(select h.operation_id from unnest(held) h where h.decline_code is null);
    return query
    select s.operation_id, case when s.operation_id = any (refused) then 'again' else s.outcome end, null::uuid,
           s.response_status, s.response_body, null::text, null::bigint
      from tekil.stored_acceptance(operation_ids, lease_epochs) s
     where s.operation_id <> all (told) and (s.has_record or s.operation_id <> all (refused));
end
$$;
revoke all on function tekil.accept_payments(uuid[], bigint[], uuid, boolean, text[], int[], interval, interval) from public;
grant execute on function tekil.accept_payments(uuid[], bigint[], uuid, boolean, text[], int[], interval, interval) to tekil_engine;
