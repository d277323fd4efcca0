-- Disputes, debts of accounts, and a case for each suspense entry.

alter table tekil.ledger_transaction drop constraint ledger_transaction_kind, drop constraint ledger_transaction_operation,
    add constraint ledger_transaction_kind check (kind in ('charge', 'funding', 'reversal', 'resolution', 'transfer', 'write_off',
        'adjustment', 'chargeback', 'refund_failure', 'fee', 'payout', 'debt', 'suspense')) not valid,
    add constraint ledger_transaction_operation check (kind in ('adjustment', 'chargeback', 'fee', 'debt', 'suspense')
        or (kind in ('charge', 'reversal', 'resolution', 'refund_failure')) = (operation_id is not null)) not valid;
alter table tekil.outbox_message drop constraint outbox_message_kind,
    add constraint outbox_message_kind check (kind = any ('{PaymentRequested,PaymentCompleted,PaymentFailed,PaymentUnknown,
        RefundRequested,RefundCompleted,RefundFailed,RefundUnknown,DisputeOpened,DisputeWon,DisputeLost,DisputeVoided}')) not valid;

-- What an event or an operator said about a dispute. Settlement lines are the third source.
create table tekil.dispute_report (
    report_id        bigint generated always as identity primary key,
    operation_id     uuid not null references tekil.payment,
    provider_id      bigint not null references tekil.provider,
    source           text not null check (source in ('event', 'operator')),
    reference        text check (length(reference) between 1 and 200),
    charge_reference text,
    line_id          bigint, -- of a dispute that only a settlement line had reported
    status           text not null check (status in ('inquiry', 'inquiry_closed', 'open', 'lost', 'won')),
    is_answered      boolean not null,
    amount_minor     bigint check (amount_minor > 0),
    fee_minor        bigint,
    currency         text not null references tekil.currency,
    reason           text check (length(reason) between 1 and 200),
    evidence_due_at  timestamptz,
    url              text check (url ~ '^https://[!-~]+$' and length(url) <= 500),
    movements        jsonb, -- the provider's balance transactions, if it lists them: id, amountMinor, feeMinor, currency
    reported_by      text not null,
    reported_at      timestamptz not null
);
create index dispute_report_payment on tekil.dispute_report (operation_id);
create index dispute_report_reference on tekil.dispute_report (provider_id, reference);
create trigger append_only before update or delete or truncate on tekil.dispute_report
    for each statement execute function tekil.refuse_change();

-- One report group or settlement line while tekil.reported_disputes sorts them into disputes. Amounts are unsigned.
create type tekil.dispute_fact as (
    source text, reference text, names text[], line_id bigint, is_return boolean, is_extra boolean, status text,
    amount_minor bigint, currency text, has_movements boolean, withdrawals int, withdrawn_minor bigint, returned_minor bigint,
    fee_minor bigint, return_fee_minor bigint, fee_currency text, reason text, evidence_due_at timestamptz, is_answered boolean,
    url text, reported_at timestamptz, dispute_no int);

-- Derived from the reports and lines of a payment by tekil.record_disputes.
create table tekil.dispute (
    dispute_id      uuid primary key,
    operation_id    uuid not null references tekil.payment,
    provider_id     bigint not null references tekil.provider,
    merchant_id     bigint references tekil.merchant, -- null: it concerns an extra charge, which the merchant never received
    source          text not null check (source in ('event', 'operator', 'line')),
    reference       text,
    line_ids        bigint[] not null,
    status          text not null check (status in ('open', 'won', 'lost', 'voided')),
    is_inquiry      boolean not null,
    is_answered     boolean not null,
    amount_minor    bigint not null check (amount_minor > 0),
    taken_minor     bigint not null check (taken_minor >= 0), -- withdrawn by the provider and not returned
    currency        text not null references tekil.currency,
    fee_minor       bigint not null,
    fee_currency    text not null references tekil.currency,
    reason          text,
    evidence_due_at timestamptz,
    url             text,
    is_waiting      boolean not null, -- for its payment's outcome
    opened_at       timestamptz not null,
    closed_at       timestamptz,
    check ((status = 'open') = (closed_at is null))
);
create index dispute_payment on tekil.dispute (operation_id);
create index dispute_merchant on tekil.dispute (merchant_id, opened_at, dispute_id);
create index dispute_open on tekil.dispute (evidence_due_at) where status = 'open';
create index dispute_waiting on tekil.dispute (operation_id) where is_waiting;
create trigger notify_consoles after insert or update on tekil.dispute
    for each row execute function tekil.notify_consoles('work', 'alarms');

-- Clearing is credited with amount_minor + fee_minor. Of the amount, suspense_minor was debited to suspense.
create table tekil.dispute_posting (
    transaction_id uuid primary key references tekil.ledger_transaction,
    dispute_id     uuid not null references tekil.dispute,
    provider_id    bigint not null references tekil.provider,
    currency       text not null references tekil.currency,
    amount_minor   bigint not null,
    suspense_minor bigint not null,
    fee_minor      bigint not null,
    check ((amount_minor = 0) <> (fee_minor = 0))
);
create index dispute_posting_dispute on tekil.dispute_posting (dispute_id);
create trigger append_only before update or delete or truncate on tekil.dispute_posting
    for each statement execute function tekil.refuse_change();

-- The routine disputes/upgrade moves its rows to tekil.dispute_posting, and drops it.
alter table tekil.clearing_chargeback rename to released_chargeback;
drop function if exists tekil.post_chargebacks(bigint[], uuid);

-- An account has a row only while it owes, because every posting looks here.
create table tekil.debt (
    account_id bigint primary key references tekil.account,
    owed_minor bigint not null check (owed_minor > 0)
);
create table tekil.debt_change (
    transaction_id uuid primary key references tekil.ledger_transaction,
    account_id     bigint not null references tekil.account,
    cause          text not null check (cause in ('incurred', 'repaid', 'written_off', 'reinstated')),
    amount_minor   bigint not null check ((amount_minor > 0) = (cause in ('incurred', 'reinstated')) and amount_minor <> 0),
    operation_id   uuid references tekil.payment
);
create index debt_change_account on tekil.debt_change (account_id);
create trigger append_only before update or delete or truncate on tekil.debt_change
    for each statement execute function tekil.refuse_change();
drop function if exists tekil.move_accounts(tekil.effect_row[], bigint[], timestamptz);

-- The share of a suspense entry that belongs to a case. A case's rows sum to what it still has in suspense.
create table tekil.suspense_entry (
    transaction_id uuid not null references tekil.ledger_transaction,
    line           smallint not null,
    case_id        bigint not null references tekil.reconciliation_case,
    amount_minor   bigint not null check (amount_minor <> 0),
    names          text[] not null, -- the payment, case subject and references by which a later entry offsets it
    primary key (transaction_id, line, case_id)
);
create index suspense_entry_case on tekil.suspense_entry (case_id);
create index suspense_entry_names on tekil.suspense_entry using gin (names);
create trigger append_only before update or delete or truncate on tekil.suspense_entry
    for each statement execute function tekil.refuse_change();

grant select on tekil.dispute_report, tekil.dispute, tekil.dispute_posting, tekil.debt, tekil.debt_change, tekil.suspense_entry to tekil_engine;

insert into tekil.case_kind (kind, severity, meaning, due_days, ends_by) values
    ('suspense', 'warning', 'money is in suspense and has no owner yet', 5, '{move_suspense}'),
    ('debt', 'warning', 'an account owes what it could not cover', 20, '{write_off}'),
    ('unexpected_dispute', 'critical', 'an event reports a dispute that fits no payment', 1, '{close_case}'),
    ('dispute_contradicted', 'critical', 'a dispute was reported as lost after it was won', 1, '{close_case}');
-- Suspense cases replace these.
update tekil.reconciliation_case set state = 'resolved', resolved_at = clock_timestamp() where kind = 'chargeback_shortfall' and state = 'open';

insert into tekil.alarm_kind values ('dispute_deadline', 'the evidence of a dispute is due within three days');

insert into tekil.action_kind (kind, object, moves_money, needs_evidence, enabled, meaning) values
    ('move_suspense', 'case', true, true, true, 'move money from suspense to its owner''s account, or to loss'),
    ('record_dispute', 'payment', true, true, true, 'record a dispute or its outcome that the provider reported by other means');
insert into tekil.action_right (kind, role, may_request, may_decide)
select k.kind, r.role, r.may_request, r.may_decide
  from tekil.action_right r, unnest('{move_suspense,record_dispute}'::text[]) k (kind) where r.kind = 'write_off';
insert into tekil.action_limit (limit_id, measure, kind, role, currency, value)
select concat_ws('.', l.measure, k.kind, l.role, l.currency), l.measure, k.kind, l.role, l.currency, l.value
  from tekil.action_limit l, unnest('{move_suspense,record_dispute}'::text[]) k (kind) where l.kind = 'write_off';
insert into tekil.action_reason (kind, code, meaning) values
    ('move_suspense', 'owner_found', 'the owner of the money is known'),
    ('move_suspense', 'owner_not_found', 'no owner can be found'),
    ('move_suspense', 'other', 'something else; the text says what'),
    ('record_dispute', 'provider_notice', 'the provider reported it by e-mail or in its dashboard'),
    ('record_dispute', 'other', 'something else; the text says what');
insert into tekil.action_code values
    ('account_unusable', 'refused', 'The account must be an open customer or merchant account in the same currency.');
