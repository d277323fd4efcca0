-- needs: payments/accept_row payments/charge_json
-- Writes what accept has decided: each payment, its reservation unless it was declined or a token pays, and the counters.
-- The caller has locked the payers. Each moves once, by the sum of its payments. Returns the accepted payments.
-- A payment with a request body also gets its first attempt, if that needs neither a longer lease nor newer provider settings.
create or replace function tekil.write_acceptance(decided tekil.accept_row[], instance uuid, moment timestamptz,
    request_bodies text[], provider_versions int[], lease interval, margin interval)
    returns table (operation_id uuid, send_before timestamptz)
    language plpgsql
    set search_path = pg_catalog
as $$
#variable_conflict use_column
begin
    return query
    with planned as (
        select d.*, case when d.decline_code is null then nextval('tekil.key_event_event_id_seq') end as accept_event,
               (select least(d.locked_until, d.created_at + v.send_deadline) - margin from tekil.provider v
                 where v.provider_id = d.provider_id and v.version = provider_versions[d.arrival] and d.decline_code is null
                   and d.locked_until >= moment + lease * 0.5
                   and least(d.locked_until, d.created_at + v.send_deadline) - margin > moment) as send_before
          from unnest(decided) d),
    paid as (
        insert into tekil.payment (operation_id, merchant_id, idempotency_key, account_id, collection_account_id,
            provider_id, customer_id, payment_type, invoice_id, invoice_is_number, amount_minor, currency, description,
            status, decline_code, message_sequence, created_at, updated_at, completed_at, source, claim_event, accept_event,
            accepted_at, accepted_by, claimed_by, metadata)
        select d.operation_id, d.merchant_id, d.idempotency_key, d.account_id, d.collection_account_id, d.provider_id,
               d.customer_id, d.payment_type, d.invoice_id, d.invoice_is_number, d.amount_minor, d.currency,
               d.description, case when d.decline_code is null then 'Processing' else 'Failed' end, d.decline_code, 1,
               d.created_at, moment, case when d.decline_code is not null then moment end, d.source, d.claim_event,
               d.accept_event, case when d.send_before is null then moment end, case when d.send_before is null then instance end,
               nullif(d.claimed_by, instance), d.metadata
          from planned d),
    reserved as (
        insert into tekil.balance_reservation (operation_id, account_id, amount_minor, currency, status, created_at,
            expires_at, is_indexed)
        select d.operation_id, d.account_id, d.amount_minor, d.currency, 'Active', moment, moment + interval '24 hours', false
          from planned d where d.decline_code is null and d.source = 'account'),
    opened as (
        insert into tekil.provider_attempt (operation_id, attempt, provider_id, lease_epoch, instance_id, request_body,
            send_before, state, started_at, provider_version, start_event)
        select d.operation_id, 1, d.provider_id, d.lease_epoch, instance,
               nullif(request_bodies[d.arrival], tekil.charge_json(d.operation_id, d.invoice_id, d.amount_minor, d.currency, d.exponent)),
               d.send_before, 'open', moment, provider_versions[d.arrival], nextval('tekil.key_event_event_id_seq')
          from planned d where d.send_before is not null),
    moved as (
        update tekil.account a
           set available_minor = a.available_minor - s.amount, reserved_minor = a.reserved_minor + s.amount
          from (select d.account_id, sum(d.amount_minor)::bigint as amount
                  from planned d where d.decline_code is null and d.source = 'account' group by d.account_id) s
         cross join lateral tekil.account_row(s.account_id) r
         where a.ctid = r.row_id and a.posting_mode <> 'sharded'), -- shards were drawn from when it was decided
    counted as (
        insert into tekil.payment_flow as f (second, instance_id, step, from_status, to_status, currency, payments, amount_minor)
        select date_trunc('second', moment), instance, 'accept', 'New', 'Processing', d.currency, count(*), sum(d.amount_minor)
          from planned d group by d.currency order by d.currency
        on conflict on constraint payment_flow_pkey
        do update set payments = f.payments + excluded.payments, amount_minor = f.amount_minor + excluded.amount_minor)
    select d.operation_id, d.send_before from planned d where d.decline_code is null;
end
$$;
revoke all on function tekil.write_acceptance(tekil.accept_row[], uuid, timestamptz, text[], int[], interval, interval) from public;
grant execute on function tekil.write_acceptance(tekil.accept_row[], uuid, timestamptz, text[], int[], interval, interval)
    to tekil_engine;
