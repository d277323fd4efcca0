-- Provider kinds and credentials, token payments, wallets, and the postings that clear a settlement.

create table tekil.provider_kind (
    kind         text primary key check (kind ~ '^[a-z][a-z0-9_]{0,31}$'),
    title        text not null,
    funds        text not null check (funds in ('any', 'token', 'account')),
    capability   text check (capability in ('idempotent,inquiry', 'idempotent', 'inquiry', 'none')),
    default_url  text,
    timeout_ms   int not null,
    needs_secret boolean not null
);
comment on table tekil.provider_kind is
    'The adapters of core/providers, for setup and the console. An engine adds the kinds that are missing when it starts.';
comment on column tekil.provider_kind.capability is 'Null if each provider of this kind states its own.';
insert into tekil.provider_kind values
    ('generic', 'Tekil protocol', 'any', null, null, 5000, false),
    ('stripe', 'Stripe', 'token', 'idempotent,inquiry', 'https://api.stripe.com', 30000, true),
    ('iyzico', 'iyzico', 'token', 'inquiry', 'https://api.iyzipay.com', 30000, true),
    ('internal', 'Wallets', 'account', 'idempotent,inquiry', null, 5000, false);
grant select, insert on tekil.provider_kind to tekil_engine;

alter table tekil.provider
    add column kind text not null default 'generic' references tekil.provider_kind,
    add column proxy_url text,
    add column rate_per_second int check (rate_per_second > 0),
    add column rate_per_minute int check (rate_per_minute > 0),
    add column version int not null default 1,
    add column account_version int not null default 1,
    alter column base_url drop not null,
    add constraint provider_url check ((kind = 'internal') = (base_url is null)),
    add constraint provider_internal check (kind <> 'internal' or settlement_profile is null),
    add constraint provider_not_found check (kind = 'generic' or not not_found_final);
comment on column tekil.provider.version is 'Rises with each change of the URL, the capability, the proxy or a credential.';
comment on column tekil.provider.account_version is
    'The first version of the current provider account. An attempt of an earlier one is never re-sent, and "not found" proves nothing.';
comment on column tekil.provider.switched_until is 'When the account changed. It decides for attempts without a version.';

alter table tekil.provider_attempt add column provider_version int;
alter table tekil.refund_attempt add column provider_version int;
comment on column tekil.provider_attempt.provider_version is 'Null for an attempt of an earlier release, or one assumed after a restore.';
drop function if exists tekil.open_attempts(uuid[], bigint[], text[], uuid, interval, interval);
drop function if exists tekil.open_refund_attempt(uuid, bigint, text, uuid, interval, interval);
drop type if exists tekil.attempt_row, tekil.accept_row cascade;

-- The public half of the key that secrets are encrypted with. Its private half is a file on the engines' hosts.
create table tekil.secrets_key (
    is_only    boolean primary key default true check (is_only),
    public_key bytea not null check (length(public_key) = 32)
);
grant select, insert, update on tekil.secrets_key to tekil_engine;

create table tekil.provider_credential (
    provider_id bigint not null references tekil.provider,
    name        text not null check (name in ('apiSecret', 'clientCertificate', 'ca', 'proxyLogin')),
    value       bytea not null check (length(value) <= 66000),
    set_at      timestamptz not null,
    primary key (provider_id, name)
);
comment on column tekil.provider_credential.value is 'Encrypted (core/base/sealed_box.h), except for the CA, which is public.';
grant select on tekil.provider_credential to tekil_engine;
alter table tekil.provider_secret
    drop constraint provider_secret_events_secret_check,
    add constraint provider_events_secret check (length(events_secret) between 16 and 1200);

-- The last connection test of each provider. An engine runs those without a result.
create table tekil.provider_test (
    provider_id  bigint primary key references tekil.provider,
    requested_at timestamptz not null,
    started_at   timestamptz,
    result       text,
    detail       text
);
grant select, update on tekil.provider_test to tekil_engine;

-- The provider's id of a charge that is created before it is confirmed. Events name a payment by it. An index on
-- payment.provider_reference would make every payment's last update more expensive.
create table tekil.prepared_charge (
    provider_id  bigint not null,
    reference    text not null,
    operation_id uuid not null references tekil.payment,
    primary key (provider_id, reference)
);
grant select, insert on tekil.prepared_charge to tekil_engine;

alter table tekil.payment add column source text not null default 'account';
alter table tekil.payment add constraint payment_source check (source in ('account', 'token', 'top_up')) not valid;
comment on column tekil.payment.source is
    'Unless it is account, account_id is the provider''s clearing account and nothing is reserved. A top-up credits a wallet in collection_account_id.';

alter table tekil.idempotency_record
    add column payment_method text,
    add column buyer text,
    add column credit_account_id bigint,
    alter column account_id drop not null,
    alter column provider_id drop not null,
    alter column payment_type drop not null,
    alter column invoice_id drop not null,
    alter column amount_minor drop not null,
    drop constraint idempotency_record_kind,
    add constraint idempotency_record_kind check (kind = 'account'
        or kind in ('payment', 'refund') and num_nulls(provider_id, payment_type, invoice_id, amount_minor) = 0) not valid,
    add constraint idempotency_record_buyer check (buyer is null or completed_at is null) not valid;
comment on column tekil.idempotency_record.account_id is 'Null for a token payment.';
comment on column tekil.idempotency_record.buyer is 'Personal data for the provider. It is erased once the payment cannot be sent again.';

alter table tekil.account
    add column is_wallet boolean not null default false,
    drop constraint account_purpose,
    drop constraint account_of_system,
    drop constraint account_side,
    add constraint account_purpose check (purpose in ('general', 'collection', 'funding', 'clearing', 'suspense', 'loss', 'fees', 'bank')),
    add constraint account_of_system check ((kind = 'system') = (purpose not in ('general', 'collection'))),
    add constraint account_side check ((normal_side = 'debit') = (purpose in ('funding', 'clearing', 'loss', 'fees', 'bank')));
comment on column tekil.account.is_wallet is 'Opened over the API. It pays only through an internal provider.';

alter table tekil.ledger_transaction
    drop constraint ledger_transaction_kind,
    drop constraint ledger_transaction_operation,
    add constraint ledger_transaction_kind check (kind in ('charge', 'funding', 'reversal', 'resolution', 'transfer', 'write_off',
        'adjustment', 'chargeback', 'refund_failure', 'fee', 'payout')) not valid,
    add constraint ledger_transaction_operation check (kind in ('adjustment', 'chargeback', 'fee')
        or (kind in ('charge', 'reversal', 'resolution', 'refund_failure')) = (operation_id is not null)) not valid;

-- Files that were imported before this migration post nothing.
alter table tekil.settlement_file add column cleared_line bigint;
alter table tekil.settlement_file alter column cleared_line set default 0;
comment on column tekil.settlement_file.cleared_line is 'The last line whose fee was considered for posting; null once all were.';
create index settlement_file_uncleared on tekil.settlement_file (file_id) where cleared_line is not null and state = 'imported';

-- The settlement lines of token payments. The row is what makes a line's fee post once.
create table tekil.clearing_line (
    line_id     bigint primary key references tekil.settlement_line,
    provider_id bigint not null,
    file_id     bigint not null,
    fee_minor   bigint not null,
    net_minor   bigint not null,
    currency    text not null,
    reference   text,
    payout_id   uuid
);
comment on column tekil.clearing_line.reference is 'Its payout''s, if the file names one.';
comment on column tekil.clearing_line.payout_id is 'Set only where the provider also charges accounts, to find the share of token payments.';
create index clearing_line_reference on tekil.clearing_line (provider_id, reference) where reference is not null;
create index clearing_line_file on tekil.clearing_line (file_id);
create index clearing_line_payout on tekil.clearing_line (payout_id) where payout_id is not null;

-- Chargebacks of token payments and their reversals, as posted. Both parts are negative for a reversal.
create table tekil.clearing_chargeback (
    line_id        bigint primary key references tekil.settlement_line,
    operation_id   uuid not null references tekil.payment,
    account_minor  bigint not null,
    suspense_minor bigint not null
);
create index clearing_chargeback_payment on tekil.clearing_chargeback (operation_id);

-- How much of each payout is posted to the bank account, in how many transactions.
create table tekil.clearing_payout (
    payout_id    uuid primary key references tekil.payout on delete cascade,
    posted_minor bigint not null default 0,
    postings     int not null default 0,
    is_due       boolean not null default true
);
create index clearing_payout_due on tekil.clearing_payout (payout_id) where is_due;
grant select on tekil.clearing_line, tekil.clearing_chargeback, tekil.clearing_payout to tekil_engine;

insert into tekil.case_kind (kind, severity, meaning, due_days, ends_by) values
    ('chargeback_shortfall', 'critical', 'the account had too little for a chargeback, and the rest was debited to suspense', 1, '{close_case}');
