-- needs: refunds/reserve_netted unsettled/decline_unsettled operations/check_requests operations/start_requests operations/key_response payments/write_payments payments/refuse_duplicates payments/write_declines payments/utc_text stages/write_stages posting/post
-- The one accept: checks a batch of claims of any kinds, reserves their money in one posting, and writes their rows. Safe to repeat.
-- Outcomes: accepted | held (it awaits approval) | declined (with the response) | lost (the lease) | again (later); or duplicate or
-- a kind's refusal, which free the key. only_payments: the batch holds nothing but new payments, which saves the other kinds' statements.
-- announce: write PaymentRequested. A new payment's request body and provider version ask for its first attempt in the same transaction;
-- send_before and remaining_us are set if this call opened it, as by tekil.open_attempts.
-- Locks: records, payments, invoices, accounts, each in key order.
create or replace function tekil.accept_claims(only_payments boolean, operation_ids uuid[], lease_epochs bigint[], instance uuid,
    announce boolean default true, request_bodies text[] default null, provider_versions int[] default null,
    lease interval default null, margin interval default null)
    returns table (operation_id uuid, outcome text, first_operation_id uuid, response_status smallint, response_body text,
                   send_before text, remaining_us bigint, payment_reference text)
    language plpgsql
as $$
#variable_conflict use_column
declare
    moment constant timestamptz := clock_timestamp();
    requests constant tekil.request_row[] := case when not only_payments then tekil.check_requests(operation_ids, lease_epochs) end;
    batch record := tekil.write_payments(case when cardinality(requests) is distinct from cardinality(operation_ids) then operation_ids end,
                                         lease_epochs, instance, moment, request_bodies, provider_versions, lease, margin);
    decided tekil.accept_row[] := coalesce(batch.written, '{}');
    transactions tekil.transaction_row[] := batch.stages;
    unsettled jsonb := '{}';
    verdicts jsonb;
    accepted int;
begin
    if batch.losers is not null then
        return query
        select d.operation_id, 'duplicate', d.first_operation_id, null::smallint, null, null, null::bigint, null
          from tekil.refuse_duplicates(batch.losers, instance, moment) d;
    end if;
    if cardinality(requests) > 0 then
        unsettled := tekil.decline_unsettled(requests);
        select transactions || array_agg(row (q.operation_id, replace(q.kind, 'refund', 'reversal'), q.payment_id, null, null)::tekil.transaction_row),
               batch.reservations || array_agg(row (q.operation_id, 'reservation', null, q.account_id, -q.amount_minor, q.currency, 'Active')::tekil.effect_row)
          into transactions, batch.reservations from unnest(requests) q
         where q.refusal is null and q.kind in ('refund', 'withdrawal') and not unsettled ? q.operation_id::text;
    end if;
    verdicts := tekil.post(transactions, batch.reservations, moment, true);
    if cardinality(requests) > 0 then
        if verdicts <> '{}' then
            verdicts := verdicts - array(select q.operation_id::text from unnest(requests) q
                                          where case when q.kind = 'refund' and verdicts ? q.operation_id::text
                                                     then tekil.reserve_netted(q.operation_id, q.payment_id, q.amount_minor, moment) end);
        end if;
        return query select s.*, null::smallint, null, null, null::bigint, null from tekil.start_requests(requests, verdicts || unsettled, instance) s;
    end if;
    if verdicts <> '{}' then
        for i in 1 .. cardinality(decided) loop
            decided[i].decline_code := verdicts ->> (decided[i]).operation_id::text;
        end loop;
        perform tekil.write_declines(array(select d from unnest(decided) d where d.decline_code is not null), instance, moment);
    end if;
    if batch.stages is not null then
        perform tekil.write_stages(decided);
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
           (date_part('epoch', d.send_before - clock_timestamp()) * 1000000)::bigint, null::text
      from unnest(decided) d where d.decline_code is null;
    get diagnostics accepted = row_count;
    if accepted < cardinality(operation_ids) then -- the stored rows have the outcomes of the rest
        return query
        select i.id, case when i.id = any (batch.losers) then 'again' when r.status = 'Failed' then 'declined'
                          when (select w.approval from tekil.withdrawal w where w.withdrawal_id = i.id) = 'pending' then 'held'
                          when r.status = 'Processing' and r.lease_epoch = i.epoch then 'accepted' else 'lost' end,
               null::uuid, r.response_status, r.response_body, null, null::bigint,
               (select o.payment_reference from tekil.operation o where o.operation_id = i.id limit 1)
          from unnest(operation_ids, lease_epochs) i (id, epoch) left join tekil.key_response r on r.operation_id = i.id
         where i.id not in (select d.operation_id from unnest(decided) d where d.decline_code is null)
           and (r.status is not null or i.id not in (select unnest(batch.losers) union all select q.operation_id from unnest(requests) q));
    end if;
end
$$;
revoke all on function tekil.accept_claims from public;
grant execute on function tekil.accept_claims to tekil_engine;
