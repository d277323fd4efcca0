-- Authorization and checkout. A payment that asks for either is staged: it has several operations, called its steps.

alter table tekil.provider
    add column features text[] not null default '{}'
        constraint provider_features check (features <@ '{authorize,checkout,withdraw}'),
    add column public_url text
        constraint provider_public_url check (public_url ~ '^https?://[^/?#@[:space:]]+(/[^?#[:space:]]*)?$');
comment on column tekil.provider.features is 'The optional calls of a generic provider. Other kinds imply theirs.';
comment on column tekil.provider.public_url is 'Where customers reach this engine, if the provider returns them by POST.';

alter table tekil.provider_kind
    add column cancels_pages        boolean not null default true,
    add column repeats_pages        boolean not null default false,
    add column inquiries_per_minute int     not null default 1200 check (inquiries_per_minute > 0);
update tekil.provider_kind set cancels_pages = false, repeats_pages = true, inquiries_per_minute = 90 where kind = 'iyzico';

-- The status that the merchant sees, for a staged payment. Its `status` is Processing until it is Completed or Failed.
alter table tekil.payment add column stage text;
create index payment_stage on tekil.payment (stage, created_at, operation_id) where stage is not null;

create table tekil.staged_payment (
    payment_id       uuid primary key references tekil.payment,
    provider_id      bigint not null,
    is_manual        boolean not null,
    saves_method     boolean not null,
    return_url       text, -- null without a checkout
    -- What the provider has confirmed, whatever step is open.
    reached          text not null
        check (reached in ('Processing', 'AwaitingCustomer', 'Authorized', 'Completed', 'Failed', 'Canceled')),
    doubt            text check (doubt in ('page_overdue', 'hold_overdue', 'amount_mismatch')), -- Unknown without an open step
    redirect_url     text,
    page_expires_at  timestamptz,
    warn_at          timestamptz,
    authorized_until timestamptz,
    saved_method     text, -- encrypted
    inquiry_at       timestamptz,
    is_prompted      boolean not null default false, -- the next inquiry has a reason, such as an event, and goes first
    inquiries        int not null default 0, -- since the page expired or the last prompt
    overdue_at       timestamptz, -- when tekil.end_overdue_stages acts
    created_at       timestamptz not null
);
create index staged_payment_inquiry on tekil.staged_payment (provider_id, is_prompted, inquiry_at) where inquiry_at is not null;
create index staged_payment_overdue on tekil.staged_payment (overdue_at) where overdue_at is not null;
create index staged_payment_warning on tekil.staged_payment (warn_at) where warn_at is not null;
create index staged_payment_method on tekil.staged_payment (payment_id) where saved_method is not null;
grant select, insert, update on tekil.staged_payment to tekil_engine;

-- The first step, an authorization or a checkout, has the payment's own id.
create table tekil.payment_step (
    operation_id       uuid primary key,
    payment_id         uuid not null references tekil.staged_payment,
    kind               text not null check (kind in ('authorization', 'checkout', 'capture', 'cancellation')),
    merchant_id        bigint not null,
    merchant_key       text, -- null if an operator or the expiry started it
    requested_by       text not null,
    provider_id        bigint not null,
    amount_minor       bigint not null check (amount_minor > 0),
    currency           text not null,
    status             text not null references tekil.payment_status,
    decline_code       text,
    failure_code       text,
    unknown_reason     text,
    provider_reference text,
    payment_reference  text, -- the provider's id of the page or hold that it acts on
    created_at         timestamptz not null,
    completed_at       timestamptz,
    check ((kind in ('authorization', 'checkout')) = (operation_id = payment_id)),
    check ((status in ('Completed', 'Failed')) = (completed_at is not null)),
    check ((status = 'Failed') = (decline_code is not null or failure_code is not null))
);
create index payment_step_payment on tekil.payment_step (payment_id, created_at);
create unique index payment_step_open on tekil.payment_step (payment_id) where completed_at is null;
create index payment_step_capture on tekil.payment_step (created_at) where kind = 'capture';
grant select, insert, update on tekil.payment_step to tekil_engine;

-- Status inquiries about staged payments share one allowance for each provider, across all engines.
create table tekil.inquiry_allowance (
    provider_id bigint primary key references tekil.provider,
    spent_until timestamptz not null
);
grant select, insert, update on tekil.inquiry_allowance to tekil_engine;

alter table tekil.idempotency_record add column checkout text;
alter table tekil.provider_event add column payment_method text; -- encrypted, until the event is applied

-- The history and the counters follow the status that the merchant sees.
alter table tekil.payment_state_change
    drop constraint payment_state_change_way,
    add constraint payment_state_change_way check (from_status || ' ' || to_status = any ('{
        Processing Completed, Processing Failed, Processing Unknown, Unknown Completed, Unknown Failed,
        Processing AwaitingCustomer, Processing Authorized, Processing Canceled,
        Unknown AwaitingCustomer, Unknown Authorized, Unknown Canceled,
        AwaitingCustomer Processing, AwaitingCustomer Unknown, AwaitingCustomer Authorized, AwaitingCustomer Completed,
        AwaitingCustomer Failed, AwaitingCustomer Canceled,
        Authorized Processing, Authorized Unknown, Authorized Completed, Authorized Canceled}')) not valid;
alter table tekil.payment_flow drop constraint payment_flow_to_status_fkey;
alter table tekil.payment_total drop constraint payment_total_to_status_fkey;

alter table tekil.outbox_message
    drop constraint outbox_message_kind,
    add constraint outbox_message_kind check (kind = any ('{
        PaymentRequested, PaymentCompleted, PaymentFailed, PaymentUnknown, PaymentAuthorized, PaymentCanceled,
        RefundRequested, RefundCompleted, RefundFailed, RefundUnknown,
        DisputeOpened, DisputeWon, DisputeLost, DisputeVoided}')) not valid;

insert into tekil.key_event_kind values ('step', 'an authorization, checkout, capture or cancellation changed the payment');
alter table tekil.key_event
    drop constraint key_event_kind,
    add constraint key_event_kind check (kind = any ('{
        accepted, answer, attempt, claimed, declined, dequeued, duplicate, event, inquiry, lease_lost, mismatch, no_answer, not_sent,
        operator_act, queued, refund, refused, released, replay, resolved, restored, settlement, step, takeover, webhook}')) not valid;

insert into tekil.case_kind (kind, severity, meaning, due_days, ends_by) values
    ('capture_mismatch', 'critical', 'the provider reports another amount for a capture', 1, '{book_difference,close_case}'),
    ('capture_contradicted', 'critical', 'the provider contradicts how a capture ended', 1, '{book_difference,close_case}'),
    ('capture_in_doubt', 'critical', 'a capture may have been made before a restore, and cannot be accepted now', 1, '{close_case}'),
    ('cancellation_mismatch', 'warning', 'the provider reports another amount for a cancellation', 3, '{close_case}'),
    ('cancellation_contradicted', 'critical', 'the provider contradicts how a cancellation ended', 1, '{book_difference,close_case}'),
    ('cancellation_in_doubt', 'warning', 'a cancellation may have been made before a restore, and cannot be accepted now', 3, '{close_case}'),
    ('late_authorization', 'warning', 'the provider holds money for a payment that has failed', 3, '{close_case}');

drop function if exists tekil.merchant_status(uuid);
drop table tekil.status_rule;
drop type if exists tekil.claim_row cascade;
drop function if exists tekil.finish_operations(uuid[], bigint[], int[], text[], text[], text[], int[], text[], uuid, boolean[],
    bigint[], boolean[]);
