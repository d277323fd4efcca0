-- What caused each debt, so that money which comes back for that cause reverses the debt's write-off.
create table tekil.debt_cause (
    transaction_id uuid primary key,
    account_id bigint not null,
    amounts jsonb not null,
    is_written_off boolean not null
);
create index debt_cause_account on tekil.debt_cause (account_id, is_written_off);
comment on table tekil.debt_cause is
    'The causes of each increase of a debt, until it is repaid or its write-off is reversed.';
comment on column tekil.debt_cause.amounts is
    'Minor units by the id of a payment, refund, withdrawal or payout. Negative for the reversal of a write-off.';

alter table tekil.debt add column is_covered boolean not null default false;
comment on column tekil.debt.is_covered is 'At its last review, the unspent wallets of an own shop covered all of it.';
comment on column tekil.debt.case_due_at is
    'Its next review. Null once it has a case for the whole amount, which then follows each change.';
