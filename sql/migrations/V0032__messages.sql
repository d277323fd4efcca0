-- Outbox delivery: the relay's indexes, the PostgreSQL broker's queue, the worker's inbox and merchant webhooks.
-- These tables are queues, so they are vacuumed after a fixed number of deletions, whatever their size.

alter table tekil.outbox_message add column last_error text;
alter table tekil.outbox_message set (fillfactor = 100, autovacuum_vacuum_scale_factor = 0, autovacuum_vacuum_threshold = 50000,
    vacuum_truncate = false);
create index outbox_message_due on tekil.outbox_message (next_at) where state = 'pending';
create index outbox_message_parked on tekil.outbox_message (next_at) where state = 'parked';
comment on table tekil.outbox_message is 'Unsent messages. The relay deletes a row once the broker has confirmed it.';
comment on column tekil.outbox_message.next_at is 'When a pending message is due, or when it was parked.';

-- The worker's queue under the PostgreSQL broker. Messages that the worker rejects are parked here under either broker.
create table tekil.queue_message (
    message_id   text collate "C" primary key,
    operation_id uuid,
    body         text not null,
    state        text not null default 'pending' check (state in ('pending', 'parked')),
    tries        int not null default 0,
    next_at      timestamptz not null,
    last_error   text,
    created_at   timestamptz not null
) with (autovacuum_vacuum_scale_factor = 0, autovacuum_vacuum_threshold = 50000, vacuum_truncate = false);
create index queue_message_due on tekil.queue_message (state, next_at);

-- The inbox. A row commits together with the work that its message caused.
create table tekil.processed_message (
    consumer     text collate "C" not null,
    message_id   text collate "C" not null,
    processed_at timestamptz not null,
    primary key (consumer, message_id)
);
create index processed_message_age on tekil.processed_message (processed_at);

create table tekil.webhook_endpoint (
    merchant_id   bigint primary key references tekil.merchant,
    url           text not null check (url ~ '^https?://' and length(url) <= 2000),
    allow_private boolean not null,
    created_at    timestamptz not null default clock_timestamp()
);
comment on column tekil.webhook_endpoint.created_at is 'Earlier events are not delivered. Changing the URL keeps it.';

-- Every secret that has not expired signs each delivery. The current one has no expiry.
create table tekil.webhook_secret (
    merchant_id bigint not null references tekil.webhook_endpoint on delete cascade,
    secret      bytea not null check (length(secret) between 24 and 64),
    created_at  timestamptz not null default clock_timestamp(),
    expires_at  timestamptz,
    primary key (merchant_id, created_at)
);
create unique index webhook_secret_current on tekil.webhook_secret (merchant_id) where expires_at is null;

-- Undelivered webhooks. Each attempt is recorded in key_event, and a delivered row is deleted.
create table tekil.webhook_delivery (
    operation_id uuid not null,
    sequence     int not null,
    merchant_id  bigint not null references tekil.webhook_endpoint on delete cascade,
    kind         text not null,
    body         text not null,
    state        text not null default 'pending' check (state in ('pending', 'parked')),
    tries        int not null default 0,
    next_at      timestamptz not null,
    retry_until  timestamptz,
    last_error   text,
    created_at   timestamptz not null,
    primary key (operation_id, sequence)
) with (autovacuum_vacuum_scale_factor = 0, autovacuum_vacuum_threshold = 50000, vacuum_truncate = false);
-- An expression, so that the sender's search for one endpoint cannot be planned on the index of all endpoints.
create index webhook_delivery_merchant on tekil.webhook_delivery (merchant_id, (case state when 'pending' then next_at end));
create index webhook_delivery_due on tekil.webhook_delivery (state, next_at);
comment on column tekil.webhook_delivery.next_at is 'When the next attempt is due, the lease''s end during one, or when it was parked.';
comment on column tekil.webhook_delivery.retry_until is 'Three days after the first attempt. A failure after it parks the delivery.';

alter table tekil.engine_instance add column broker text check (broker in ('postgres', 'amqp'));

insert into tekil.key_event_kind values
    ('queued', 'the payment was left to a worker'),
    ('dequeued', 'a worker took the payment'),
    ('webhook', 'an attempt to deliver a webhook; the facts give the event and the outcome');
-- The new list includes the old one, so existing rows need no scan.
do $$
begin
    execute format('alter table tekil.key_event drop constraint key_event_kind,
                        add constraint key_event_kind check (kind = any (%L::text[])) not valid',
                   array(select k.kind from tekil.key_event_kind k order by k.kind));
end
$$;
comment on constraint key_event_kind on tekil.key_event is 'The kinds in tekil.key_event_kind. Add a new kind to both.';

grant delete on tekil.outbox_message to tekil_engine;
grant select, insert, update, delete on tekil.queue_message, tekil.processed_message, tekil.webhook_delivery to tekil_engine;
grant select on tekil.webhook_endpoint, tekil.webhook_secret to tekil_engine;
