-- needs: payments/refuse_duplicates posting/move_plain_accounts payments/fold_balances payments/write_acceptance payments/write_declines operations/stored_acceptance payments/utc_text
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
    moment constant timestamptz := clock_timestamp();
    batch constant record := tekil.write_acceptance(operation_ids, lease_epochs, instance, moment, request_bodies, provider_versions,
                                                    lease, margin);
    decided tekil.accept_row[] := batch.written;
    declined tekil.accept_row[];
    accepted int;
begin
    if batch.losers is not null then
        return query
        select d.operation_id, 'duplicate', d.first_operation_id, null::smallint, null::text, null::text, null::bigint
          from tekil.refuse_duplicates(batch.losers, instance, moment) d;
    end if;
    if batch.reservations is not null and not tekil.move_plain_accounts(batch.reservations, false) then
        decided := tekil.fold_balances(decided);
        declined := array(select d from unnest(decided) d where d.decline_code is not null);
    end if;
    if batch.stores_attempts then
        insert into tekil.stored_attempt (operation_id, attempt, provider_id, lease_epoch, instance_id, request_body, send_before, state,
            started_at, provider_version, start_event)
        select d.operation_id, 1, p.provider_id, lease_epochs[d.arrival], instance, request_bodies[d.arrival], d.send_before, 'open', moment,
               provider_versions[d.arrival], nextval('tekil.key_event_event_id_seq')
          from unnest(decided) d join tekil.payment p on p.operation_id = d.operation_id
         where d.send_before is not null and d.stores_attempt and d.decline_code is null;
    end if;
    if announce then
        insert into tekil.outbox_message (operation_id, sequence, kind, next_at, created_at)
        select d.operation_id, 1, 'PaymentRequested', moment, moment from unnest(decided) d where d.decline_code is null;
    end if;

    return query
    with counted as (
        insert into tekil.payment_flow as f (second, instance_id, step, from_status, to_status, currency, payments, amount_minor)
        select date_trunc('second', moment), instance, 'accept', 'New', 'Processing', d.currency, count(*), sum(d.amount_minor)
          from unnest(decided) d group by d.currency order by d.currency
        on conflict on constraint payment_flow_pkey
        do update set payments = f.payments + excluded.payments, amount_minor = f.amount_minor + excluded.amount_minor)
    select d.operation_id, 'accepted', null::uuid, null::smallint, null::text, tekil.utc_text(d.send_before),
           (date_part('epoch', d.send_before - clock_timestamp()) * 1000000)::bigint
      from unnest(decided) d where d.decline_code is null;
    get diagnostics accepted = row_count;
    if accepted = cardinality(operation_ids) then
        return;
    end if;
    if cardinality(declined) > 0 then
        perform tekil.write_declines(declined, instance, moment);
    end if;

    -- The records answer for the rest: declined now or before, accepted before, or lost.
    return query
    select s.operation_id, case when s.operation_id = any (batch.losers) then 'again' else s.outcome end, null::uuid,
           s.response_status, s.response_body, null::text, null::bigint
      from tekil.stored_acceptance(operation_ids, lease_epochs) s
     where s.operation_id not in (select d.operation_id from unnest(decided) d where d.decline_code is null)
       and (s.has_record or (s.operation_id = any (batch.losers)) is not true);
end
$$;
revoke all on function tekil.accept_payments(uuid[], bigint[], uuid, boolean, text[], int[], interval, interval) from public;
grant execute on function tekil.accept_payments(uuid[], bigint[], uuid, boolean, text[], int[], interval, interval) to tekil_engine;
