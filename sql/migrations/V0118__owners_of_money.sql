-- Who owns a provider's fees, payouts and other traffic; what each settlement posting came from; and money that is not settled yet.
alter table tekil.provider
    add column merchant_pays_fees boolean not null default false,
    add column payout_merchant_id bigint,
    add column expects_other_traffic boolean not null default false;
alter table tekil.provider add constraint provider_payout_merchant foreign key (payout_merchant_id) references tekil.merchant not valid;
comment on column tekil.provider.payout_merchant_id is 'The merchant whose bank account receives the payouts. Null: the operator''s does.';
alter table tekil.merchant add column withdraws_settled_only boolean not null default false;

alter table tekil.dispute_posting add column line_id bigint, add column source_date date;
comment on column tekil.dispute_posting.line_id is 'The settlement line that caused it, which a void may have deleted.';

alter table tekil.debt add column case_due_at timestamptz;
comment on column tekil.debt.case_due_at is 'Set while the debt has no case, because the next sales are expected to repay it.';

alter table tekil.settlement_file_all add column has_account_payments boolean, add column is_posted_whole boolean not null default false;
alter table tekil.settlement_file_all alter column is_posted_whole set default true;
comment on column tekil.settlement_file_all.has_account_payments is 'Whether it lists payments from accounts. Null: not known yet.';
comment on column tekil.settlement_file_all.is_posted_whole is 'False for a file from before schema 118, of which only token payments are posted.';

alter table tekil.clearing_line add column fraction bigint, add column added_minor bigint not null default 0;
comment on column tekil.clearing_line.fraction is 'What is posted less the exact net amount, in hundred-millionths of a minor unit. Null: nothing.';
comment on column tekil.clearing_line.added_minor is
    'A later change of what the provider pays for it: a released reserve, a fee from another report, or a withdrawal that the bank paid.';
alter table tekil.clearing_file add column has_fractions boolean not null default false, add column available_on date;
comment on column tekil.clearing_file.available_on is 'The latest value date of its lines.';
alter table tekil.clearing_payout
    add column is_whole boolean not null default false,
    add column merchant_id bigint,
    add column rounding_minor bigint not null default 0,
    add column foreign_minor bigint not null default 0;
comment on column tekil.clearing_payout.is_whole is 'It covers no payment from an account, so all of it leaves clearing.';
comment on column tekil.clearing_payout.merchant_id is 'The merchant who receives it. Null: the operator.';
comment on column tekil.clearing_payout.foreign_minor is 'The part that is not debited to that merchant: other traffic, top-ups and loans.';
alter table tekil.clearing_open_item add column merchant_id bigint, add column account_id bigint;
comment on column tekil.clearing_open_item.account_id is 'The account that a token payment credited, if the item is in its currency.';

create table tekil.settlement_posting (
    transaction_id uuid primary key,
    part text not null,
    debit text not null,
    credit text not null,
    amount_minor bigint not null check (amount_minor <> 0),
    currency text not null,
    source_date date not null,
    merchant_id bigint,
    payment_id uuid,
    line_id bigint,
    payout_id uuid,
    withdrawal_id uuid,
    file_id bigint,
    reference text,
    foreign_from date,
    provider_id bigint not null
);
comment on table tekil.settlement_posting is 'The source of each ledger transaction that a report or a statement caused. See tekil.settlement_leg.';
create index settlement_posting_line on tekil.settlement_posting (line_id) where line_id is not null and part <> 'fee';
create index settlement_posting_payout on tekil.settlement_posting (payout_id) where payout_id is not null;
create index settlement_posting_withdrawal on tekil.settlement_posting (withdrawal_id) where withdrawal_id is not null;
create index settlement_posting_file on tekil.settlement_posting (file_id) where file_id is not null;
create index settlement_posting_bank on tekil.settlement_posting (source_date) where debit in ('bank', 'merchant_bank');
create index settlement_posting_foreign on tekil.settlement_posting (provider_id, currency) where foreign_from is not null;
create trigger append_only before update or delete or truncate on tekil.settlement_posting for each statement execute function tekil.refuse_change();

create table tekil.unsettled_line (
    line_id bigint primary key,
    merchant_id bigint not null,
    account_id bigint not null,
    amount_minor bigint not null,
    since timestamptz not null,
    available_on date not null
);
comment on table tekil.unsettled_line is 'Reported money that the provider has not made available yet.';
create index unsettled_line_due on tekil.unsettled_line (available_on);

create table tekil.withheld_line (
    line_id bigint primary key references tekil.clearing_line on delete cascade,
    release_on date not null
);
comment on table tekil.withheld_line is 'Lines with a reserve that is released on a stated day.';
create index withheld_line_due on tekil.withheld_line (release_on);

create table tekil.provider_share (
    provider_id bigint not null references tekil.provider,
    currency text not null,
    merchant_id bigint not null,
    paid_currency text not null,
    sales_minor numeric not null default 0,
    paid_minor numeric not null default 0,
    reserve_minor bigint not null default 0,
    reserve_since timestamptz,
    foreign_minor bigint not null default 0,
    foreign_held_minor bigint not null default 0,
    primary key (provider_id, currency, merchant_id, paid_currency)
);
comment on table tekil.provider_share is 'Each merchant''s reported sales and reserve. Merchant 0 has the reserve that names no payment.';
comment on column tekil.provider_share.paid_minor is 'The same sales in the currency that the merchant keeps.';
comment on column tekil.provider_share.foreign_minor is 'An opening reserve that is no merchant''s. foreign_held_minor is what is left of it.';

create table tekil.journal_line (
    request_id uuid not null references tekil.action_request,
    line smallint not null,
    provider_id bigint not null references tekil.provider,
    currency text not null,
    amount_minor bigint not null,
    foreign_minor bigint not null,
    item_kind text,
    item_subject text,
    posted_at timestamptz not null,
    primary key (request_id, line)
);
comment on table tekil.journal_line is 'What journal entries debited to clearing accounts. A line without an item changes what the next payouts should pay.';
create trigger append_only before update or delete or truncate on tekil.journal_line for each statement execute function tekil.refuse_change();
grant select on tekil.settlement_posting to tekil_engine;

insert into tekil.alarm_kind values ('unsettled_withdrawal', 'a merchant withdrew card money that the provider has not made available');

alter table tekil.action_kind drop constraint action_kind_object,
    add constraint action_kind_object check (object in ('payment', 'refund', 'limit', 'operator', 'file', 'case', 'merchant', 'provider', 'webhook',
        'channel', 'account', 'day', 'withdrawal', 'payments', 'voucher')) not valid;
insert into tekil.action_kind (kind, object, moves_money, needs_evidence, enabled, meaning) values
    ('journal_entry', 'voucher', true, true, true, 'post an entry between any accounts, such as an opening balance');
insert into tekil.action_right (kind, role, may_request, may_decide)
select 'journal_entry', r.role, r.may_request, r.may_decide from tekil.action_right r where r.kind = 'write_off';
insert into tekil.action_limit (limit_id, measure, kind, role, currency, value)
select concat_ws('.', l.measure, 'journal_entry', l.role, l.currency), l.measure, 'journal_entry', l.role, l.currency, l.value
  from tekil.action_limit l where l.kind = 'write_off';
insert into tekil.action_reason (kind, code, meaning) values
    ('journal_entry', 'opening_balance', 'a balance from before Tekil'),
    ('journal_entry', 'remainder', 'a remainder that no report will settle'),
    ('journal_entry', 'other', 'something else; the text says what');
insert into tekil.action_code values
    ('voucher_invalid', 'refused', 'The voucher number needs 1 to 40 letters, digits, dots, slashes, hyphens or underscores.'),
    ('voucher_used', 'refused', 'An entry with this voucher number is already posted.'),
    ('lines_invalid', 'refused', 'An entry needs a currency and 2 to 20 lines, each with an amount and an account of its own.'),
    ('date_invalid', 'refused', 'The date must be today or an earlier day.'),
    ('entry_unbalanced', 'refused', 'Debits and credits are not equal.'),
    ('entry_overdraws', 'refused', 'The entry debits an account by more than it has available.'),
    ('account_invalid', 'refused', 'A line names no open account in this currency. Clearing and reserves need a provider.'),
    ('account_controlled', 'refused', 'Receivables follow the accounts'' debts. Credit the account that owes, or write off its debt.'),
    ('item_mismatch', 'refused', 'The entry must reduce an open clearing item, by no more than its amount.'),
    ('item_has_case', 'refused', 'This clearing item has an open case. Resolve the case first.');
