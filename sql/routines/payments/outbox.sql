-- Messages are written to the outbox in the transaction of their change, and delivered at least once. See
-- docs/messages.md.

-- Sends a message about a payment whose status stays as it is. `members` are added to its JSON. The caller holds the payment.
create or replace function tekil.announce_payment(id uuid, message text, moment timestamptz, members text default '') returns void
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    change tekil.change_row;
begin
    update tekil.payment p set message_sequence = p.message_sequence + 1 where p.operation_id = id
    returning 'Payment', id, message, p.message_sequence, tekil.with_correction(
                  left(case when p.stage is null then tekil.charge_body(id) else tekil.staged_json(id, message = 'Updated') end, -1) || members || '}', id)
         into change.subject, change.owner_id, change.message, change.sequence, change.body;
    perform tekil.record_changes(array[change], null, moment);
end
$$;
grant execute on function tekil.announce_payment to tekil_engine;

-- The id that receivers deduplicate by. A restored database can use a sequence number again for another event, so the id
-- includes the kind, and a refund's id from the body. Standard Webhooks forbids a dot in it.
-- A correction or an update can recur with other data, so the ids of version 2's events include a digest.
create or replace function tekil.message_id(operation_id uuid, sequence int, kind text, body text) returns text
    language sql immutable parallel safe
    return operation_id::text || '_' || sequence::text || '_' || kind || case
        when tekil.is_version_2_event(kind) then coalesce('_' || tekil.event_digest(body), '')
        when starts_with(kind, 'Refund') then coalesce('_' || nullif(left(split_part(left(body, 200), '"refundId":"', 2), 36), ''), '') else '' end;
grant execute on function tekil.message_id(uuid, int, text, text) to tekil_engine;

-- The public type of a message: PaymentCompleted is payment.completed. One expression, so that statements inline it.
create or replace function tekil.message_type(kind text) returns text
    language sql immutable parallel safe
    return case when kind = 'PaymentCaptureFailed' then 'payment.capture_failed'
                when kind = 'PaymentCancellationFailed' then 'payment.cancellation_failed'
                when kind = 'WebhookTest' then 'webhook.test'
                when starts_with(kind, 'Payment') then 'payment.' || lower(substr(kind, 8) collate "C")
                when starts_with(kind, 'Dispute') then 'dispute.' || lower(substr(kind, 8) collate "C")
                when starts_with(kind, 'Withdrawal') then 'withdrawal.' || lower(substr(kind, 11) collate "C")
                else 'refund.' || lower(substr(kind, 7) collate "C") end;
grant execute on function tekil.message_type(text) to tekil_engine;

-- The body of a broker message and of a webhook.
create or replace function tekil.message_json(kind text, created_at timestamptz, sequence int, data text) returns text
    language sql stable parallel safe
    return '{"type":"' || tekil.message_type(kind) || '","timestamp":"' || tekil.utc_text(created_at)
        || '","sequence":' || sequence::text || ',"data":' || data || '}';
grant execute on function tekil.message_json(text, timestamptz, int, text) to tekil_engine;

-- What messages belong to: payments and withdrawals.
create or replace view tekil.message_owner as
select p.operation_id, p.merchant_id, p.idempotency_key from tekil.payment p
union all
select w.withdrawal_id, w.merchant_id, w.idempotency_key from tekil.withdrawal w;
grant select on tekil.message_owner to tekil_engine;

-- Keeps version 2's events out of a version 1 merchant's outbox, so that no relay of any release sends them or waits for them.
-- They all have a stored body, and an ordinary charge's messages have none.
create or replace function tekil.admit_event() returns trigger
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    if tekil.is_version_2_event(new.kind) then
        if (select m.api_version from tekil.merchant m
             where m.merchant_id = (select o.merchant_id from tekil.message_owner o where o.operation_id = new.operation_id limit 1)) = 1 then
            return null;
        end if;
        new.body := tekil.with_members(new.body, null);
    end if;
    return new;
end
$$;
create or replace trigger api_version before insert on tekil.outbox_message
    for each row when (new.body is not null) execute function tekil.admit_event();

-- Trigger that records each statement's change of the outbox backlog. It only inserts, so payments share no counter row.
create or replace function tekil.count_outbox_backlog() returns trigger
    language plpgsql security definer
    set search_path = pg_catalog, pg_temp
as $$
begin
    if tg_op = 'TRUNCATE' then
        delete from tekil.outbox_backlog_change;
    end if;
    if tg_op in ('INSERT', 'UPDATE') then
        insert into tekil.outbox_backlog_change select count(*) from added m where m.state <> 'sent' having count(*) > 0;
    end if;
    if tg_op in ('DELETE', 'UPDATE') then
        insert into tekil.outbox_backlog_change select -count(*) from removed m where m.state <> 'sent' having count(*) > 0;
    end if;
    return null;
end
$$;
