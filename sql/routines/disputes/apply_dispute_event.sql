-- needs: disputes/disputed_charges disputes/payment_of_charge disputes/read_dispute_report disputes/add_dispute_report people/uuid_of bookings/reported_money
-- Applies a stored event about a dispute, and ends it in the same transaction. One that fits no payment, or has an unreadable
-- amount, opens a case. It runs as the owner, so a report can come only from a stored event.
create or replace function tekil.apply_dispute_event(event_id bigint, instance uuid) returns void
    language plpgsql security definer
    set search_path = pg_catalog
    set jit = off
as $$
#variable_conflict use_variable
declare
    event tekil.provider_event;
    body jsonb;
    charges text[];
    named uuid;
    paid tekil.payment;
    report tekil.dispute_report;
    outcome text := 'dispute';
begin
    select * into event from tekil.provider_event e where e.event_id = event_id and e.state = 'waiting' for no key update;
    if not found then
        return;
    end if;
    body := replace(event.body, '\u0000', '')::jsonb;
    charges := tekil.disputed_charges(event.body);
    named := coalesce(
           (select x.operation_id from tekil.payment x
             where x.operation_id in (tekil.uuid_of(body ->> 'operationId'), tekil.uuid_of(body ->> 'originalOperationId')) limit 1),
           tekil.payment_of_charge(event.provider_id, charges),
           (select min(x.operation_id::text)::uuid from tekil.payment x
             where x.provider_id = event.provider_id and x.provider_reference = any (charges) having count(*) = 1));
    select * into paid from tekil.payment p where p.provider_id = event.provider_id and p.operation_id = named for no key update;
    report := tekil.read_dispute_report(paid, body);
    if paid.operation_id is not null and report.status is not null then
        report.source := 'event';
        report.reported_by := 'engine ' || instance;
        perform tekil.add_dispute_report(report, instance);
        update tekil.reconciliation_case c set state = 'resolved', resolved_at = clock_timestamp()
         where c.kind = 'unexpected_dispute' and c.state = 'open' and c.facts -> 'eventId' = to_jsonb(event_id);
    else
        -- Only an event of an unknown charge is tried again.
        outcome := case when named is null then 'unexpected_dispute' else 'invalid_dispute' end;
        perform tekil.open_subject_cases('{unexpected_dispute}', array[paid.operation_id],
            array[md5(concat_ws(' ', 'dispute', event.provider_id, coalesce(report.reference, charges[1], body ->> 'operationId')))::uuid],
            null, array[left(body ->> 'status', 40)],
            array[jsonb_strip_nulls(jsonb_build_object('eventId', event_id, 'providerId', event.provider_id,
                'providerReference', coalesce(report.reference, report.charge_reference), 'answer', left(event.body, 2000))
                || coalesce((select jsonb_build_object('atRiskMinor', m.amount_minor, 'amountMinor', -m.amount_minor, 'currency', m.currency)
                               from tekil.reported_money(event.body) m where paid.operation_id is null), '{}'))], instance);
    end if;
    update tekil.provider_event e set state = 'applied', outcome = outcome, ended_at = clock_timestamp() where e.event_id = event_id;
    insert into tekil.key_event (merchant_id, idempotency_key, operation_id, kind, instance_id, facts)
    select paid.merchant_id, paid.idempotency_key, paid.operation_id, 'event', instance, jsonb_build_object('event', event_id, 'outcome', outcome)
     where paid.operation_id is not null;
end
$$;
revoke all on function tekil.apply_dispute_event(bigint, uuid) from public;
grant execute on function tekil.apply_dispute_event(bigint, uuid) to tekil_engine;
