-- The events that merchants can list and resend, and the last delivery error of each webhook endpoint.
create table tekil.merchant_event (
    merchant_id bigint not null,
    position bigint not null,
    operation_id uuid not null,
    created_at timestamptz not null,
    sequence int not null,
    kind text not null,
    body text,
    test_result jsonb,
    primary key (merchant_id, position)
) with (autovacuum_vacuum_scale_factor = 0.02, autovacuum_vacuum_threshold = 50000);
create index merchant_event_operation on tekil.merchant_event (operation_id);
comment on column tekil.merchant_event.position is 'Rises in commit order. About the microsecond in which the event was stored.';
comment on column tekil.merchant_event.body is 'Without a saved card. Null if tekil.payment_text has it.';
comment on column tekil.merchant_event.test_result is 'The attempt of a test event. Those of other events are in tekil.key_event.';
grant select, delete, update (test_result) on tekil.merchant_event to tekil_engine;

create table tekil.event_subscription (merchant_id bigint primary key references tekil.merchant);
comment on table tekil.event_subscription is 'Merchants whose events are kept even without a webhook.';
grant select on tekil.event_subscription to tekil_engine;

create table tekil.event_purge (merchant_id bigint primary key, position bigint not null);
comment on table tekil.event_purge is 'The last purged event, or the end of a time without events. A cursor before it would skip events.';
grant select, insert, update on tekil.event_purge to tekil_engine;

alter table tekil.webhook_endpoint add column last_error text, add column failing_since timestamptz, add column test_position bigint;
comment on column tekil.webhook_endpoint.last_error is 'Null once a later attempt has succeeded.';
comment on column tekil.webhook_endpoint.test_position is 'Of its latest test event.';
comment on column tekil.webhook_delivery.retry_until is
    'Three days after the first attempt, plus the time for which it was overdue. A failure after it parks the delivery.';
grant update (last_error, failing_since) on tekil.webhook_endpoint to tekil_engine;
