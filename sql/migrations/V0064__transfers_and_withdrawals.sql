-- Transfers between a merchant's accounts, and withdrawals through a provider.

alter table tekil.merchant
    add column withdrawals_allowed boolean not null default false,
    add column approve_above       numeric(24, 4) constraint merchant_approve_above check (approve_above >= 0),
    add column daily_limit         numeric(24, 4) constraint merchant_daily_limit check (daily_limit >= 0);
comment on column tekil.merchant.approve_above is 'A larger withdrawal needs approval. In major units of any currency.';
comment on column tekil.merchant.daily_limit is 'The most that leaves without approval in 24 hours, in each currency. Null: approve_above.';

alter table tekil.idempotency_record add column destination text, add column metadata text;
drop type if exists tekil.claim_row cascade;

create table tekil.merchant_transfer (
    transfer_id     uuid primary key, -- also its ledger transaction's
    merchant_id     bigint not null references tekil.merchant,
    idempotency_key text not null,
    reference       text not null check (length(reference) between 1 and 64),
    from_account_id bigint not null,
    to_account_id   bigint not null check (to_account_id <> from_account_id),
    amount_minor    bigint not null check (amount_minor > 0),
    currency        text not null,
    description     text,
    metadata        text,
    status          text not null check (status in ('Completed', 'Failed')), -- it fails only for funds
    created_at      timestamptz not null,
    foreign key (from_account_id, currency) references tekil.account (account_id, currency),
    foreign key (to_account_id, currency) references tekil.account (account_id, currency)
);
create unique index merchant_transfer_identity on tekil.merchant_transfer (merchant_id, reference) where status = 'Completed';
create index merchant_transfer_merchant on tekil.merchant_transfer (merchant_id, created_at, transfer_id);
create index merchant_transfer_created on tekil.merchant_transfer (created_at, transfer_id);
create index merchant_transfer_reference on tekil.merchant_transfer (reference text_pattern_ops);
grant select on tekil.merchant_transfer to tekil_engine;

create table tekil.withdrawal (
    withdrawal_id      uuid primary key, -- also its ledger transaction's and its approval request's
    merchant_id        bigint not null references tekil.merchant,
    idempotency_key    text not null,
    reference          text not null check (length(reference) between 1 and 64),
    account_id         bigint not null,
    provider_id        bigint not null references tekil.provider,
    amount_minor       bigint not null check (amount_minor > 0),
    currency           text not null,
    destination        text, -- the provider's token for a bank account; null for the provider account's default
    description        text,
    metadata           text,
    status             text not null references tekil.payment_status,
    approval           text check (approval in ('pending', 'approved', 'rejected', 'expired', 'stale')), -- null: none was needed
    sendable_at        timestamptz, -- null until it is approved: no attempt can be opened
    decline_code       text,
    failure_code       text,
    unknown_reason     text,
    provider_reference text,
    returned_at        timestamptz, -- also of one that failed because it came back before it was known to be paid
    return_code        text,
    return_line_id     bigint, -- the settlement line that is the only evidence of the return
    message_sequence   int not null default 0,
    version            bigint not null default 1,
    created_at         timestamptz not null,
    completed_at       timestamptz,
    foreign key (account_id, currency) references tekil.account (account_id, currency),
    constraint withdrawal_end check ((status in ('Completed', 'Failed')) = (completed_at is not null)),
    constraint withdrawal_failure check ((status = 'Failed') = (decline_code is not null or failure_code is not null)),
    constraint withdrawal_unknown check (status <> 'Unknown' or unknown_reason is not null),
    constraint withdrawal_sendable check ((sendable_at is not null) = (coalesce(approval, 'approved') = 'approved')),
    constraint withdrawal_waiting check (approval <> 'pending' or status = 'Processing'),
    constraint withdrawal_return check (returned_at is null or completed_at is not null)
);
create unique index withdrawal_identity on tekil.withdrawal (merchant_id, reference) where status <> 'Failed';
create index withdrawal_merchant on tekil.withdrawal (merchant_id, created_at, withdrawal_id);
create index withdrawal_created on tekil.withdrawal (created_at, withdrawal_id);
create index withdrawal_reference on tekil.withdrawal (reference text_pattern_ops);
create index withdrawal_account on tekil.withdrawal (account_id, created_at);
create index withdrawal_open on tekil.withdrawal (created_at) where completed_at is null;
create index withdrawal_provider_reference on tekil.withdrawal (provider_reference) where provider_reference is not null;
grant select, insert, update on tekil.withdrawal to tekil_engine;

-- Every ledger transaction that belongs to a withdrawal: the withdrawal itself, its return, and corrections.
create table tekil.withdrawal_posting (
    transaction_id uuid primary key references tekil.ledger_transaction,
    withdrawal_id  uuid not null references tekil.withdrawal
);
create index withdrawal_posting_withdrawal on tekil.withdrawal_posting (withdrawal_id);
grant select, insert on tekil.withdrawal_posting to tekil_engine;

alter table tekil.balance_reservation
    drop constraint balance_reservation_holder_check,
    add constraint balance_reservation_holder_check check (holder in ('payment', 'refund', 'withdrawal')) not valid;
alter table tekil.ledger_transaction
    drop constraint ledger_transaction_kind,
    add constraint ledger_transaction_kind check (kind in ('charge', 'funding', 'reversal', 'resolution', 'transfer', 'write_off',
        'adjustment', 'chargeback', 'refund_failure', 'fee', 'payout', 'debt', 'suspense', 'void', 'withdrawal',
        'withdrawal_return')) not valid;

-- A message now belongs to a payment or to a withdrawal.
alter table tekil.outbox_message
    drop constraint outbox_message_operation_id_fkey,
    drop constraint outbox_message_kind,
    add constraint outbox_message_kind check (kind = any ('{
        PaymentRequested, PaymentCompleted, PaymentFailed, PaymentUnknown, PaymentAuthorized, PaymentCanceled,
        RefundRequested, RefundCompleted, RefundFailed, RefundUnknown,
        DisputeOpened, DisputeWon, DisputeLost, DisputeVoided,
        WithdrawalCompleted, WithdrawalFailed, WithdrawalUnknown, WithdrawalReturned}')) not valid;

insert into tekil.key_event_kind values ('transfer', 'a transfer was made or declined'), ('withdrawal', 'a withdrawal changed');
alter table tekil.key_event
    drop constraint key_event_kind,
    add constraint key_event_kind check (kind = any ('{
        accepted, answer, attempt, claimed, declined, dequeued, duplicate, event, inquiry, lease_lost, mismatch, no_answer, not_sent,
        operator_act, queued, refund, refused, released, replay, resolved, restored, settlement, step, takeover, transfer, webhook,
        withdrawal}')) not valid;

insert into tekil.case_kind (kind, severity, meaning, due_days, ends_by) values
    ('withdrawal_mismatch', 'critical', 'the provider reports another amount for a withdrawal', 1, '{book_difference,close_case}'),
    ('withdrawal_contradicted', 'critical', 'the provider contradicts how a withdrawal ended', 1, '{book_difference,close_case}'),
    ('withdrawal_in_doubt', 'critical', 'a withdrawal may have been paid before a restore, and cannot be accepted now', 1, '{close_case}'),
    ('unexpected_withdrawal', 'critical', 'a settlement file lists a withdrawal or its return, and Tekil has no such withdrawal', 1,
     '{book_difference,close_case}');

alter table tekil.settlement_line add column withdrawal_id uuid;
create index settlement_line_withdrawal on tekil.settlement_line (withdrawal_id) where withdrawal_id is not null;
create index settlement_line_nameless_withdrawal on tekil.settlement_line (provider_id, provider_ref)
    where withdrawal_id is null and kind in ('withdrawal', 'withdrawal_return');
alter table tekil.deposit add column withdrawal_id uuid references tekil.withdrawal;
comment on column tekil.deposit.withdrawal_id is 'The withdrawal that this bank entry names. A payout''s entries are in tekil.deposit_arrival.';
create index deposit_withdrawal on tekil.deposit (withdrawal_id) where withdrawal_id is not null;

-- A merchant's request has no operator behind it.
alter table tekil.action_request
    alter requested_by drop not null,
    alter requested_oid drop not null,
    add constraint action_request_requester check (num_nulls(requested_by, requested_oid) = case kind when 'send_withdrawal' then 2 else 0 end);
alter table tekil.action_decision
    alter requested_by drop not null,
    alter requested_oid drop not null,
    add constraint action_decision_request foreign key (request_id) references tekil.action_request;

alter table tekil.action_kind
    drop constraint action_kind_object,
    add constraint action_kind_object check (object in ('payment', 'refund', 'limit', 'operator', 'file', 'case', 'merchant', 'provider',
        'webhook', 'account', 'day', 'withdrawal'));
insert into tekil.action_kind (kind, object, moves_money, needs_evidence, enabled, meaning) values
    ('send_withdrawal', 'withdrawal', true, false, true, 'send a merchant''s withdrawal that is above its threshold or daily limit'),
    ('resolve_paid', 'withdrawal', true, true, true, 'mark an Unknown withdrawal as paid'),
    ('resolve_not_paid', 'withdrawal', true, true, true, 'mark an Unknown withdrawal as not paid, and release its reservation');

-- Each starts with the rights, reasons and current limits of a related kind. No operator requests a withdrawal.
with added (kind, model) as (values ('send_withdrawal', 'reverse_payment'), ('resolve_paid', 'resolve_refunded'),
                                    ('resolve_not_paid', 'resolve_not_refunded')),
rights as (
    insert into tekil.action_right (kind, role, may_request, may_decide)
    select n.kind, r.role, r.may_request and n.kind <> 'send_withdrawal', r.may_decide
      from added n join tekil.action_right r on r.kind = n.model where r.may_decide or n.kind <> 'send_withdrawal'),
reasons as (
    insert into tekil.action_reason (kind, code, meaning)
    select n.kind, r.code, replace(r.meaning, 'refund', 'withdrawal')
      from added n join tekil.action_reason r on r.kind = n.model where n.kind <> 'send_withdrawal')
insert into tekil.action_limit (limit_id, measure, kind, role, currency, value)
select concat_ws('.', l.measure, n.kind, l.role, l.currency), l.measure, n.kind, l.role, l.currency,
       case when (n.kind, l.measure) = ('send_withdrawal', 'valid_for') then 120 else l.value end -- hours: a long weekend
  from added n join tekil.action_limit l on l.kind = n.model;
insert into tekil.action_reason (kind, code, meaning) values
    ('send_withdrawal', 'above_threshold', 'the amount is above the merchant''s threshold'),
    ('send_withdrawal', 'daily_limit', 'it would exceed the merchant''s daily limit');

drop function if exists tekil.lock_for_ends(uuid[], uuid[]);
