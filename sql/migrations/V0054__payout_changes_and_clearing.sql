-- Rows that are no evidence, what identifies a bank entry, and payouts that fail, shrink or are negative.

-- A column of the line's file that was not read and may mark the row as declined. Such a line completes no operation.
alter table tekil.settlement_line add column unread_column text;

insert into tekil.case_kind (kind, severity, meaning, due_days, ends_by) values
    ('unconfirmed_line', 'warning', 'a file lists an Unknown operation, but has a column that may mark it as declined', 1, '{close_case}');

drop function if exists tekil.add_settlement_lines(bigint, bigint, uuid[], int[], uuid[], bigint[], bigint[], text[], text[], boolean[],
    bigint[], text[], bigint[], text[], boolean[], bigint[], text[], bigint[], text[], uuid[], text[], text[], text[], text[], text[],
    int[], int[], bigint[], text[], text[], text[], int[], date[]);
drop function if exists tekil.note_deposits(bigint[], bigint[], text[]);
drop function if exists tekil.paid_elsewhere(tekil.settlement_line);

-- A bank debit is a row with a negative amount. It is never counted as a deposit; see tekil.open_debit.
alter table tekil.deposit
    drop constraint deposit_amount_minor_check,
    add constraint deposit_amount check (amount_minor > 0 or amount_minor < 0 and not is_counted),
    add column member_no int not null default 1, -- of an archive
    add column stated_account text, -- from a title row or a column without a role
    add column booked_time text,
    add column balance_minor bigint, -- after the entry
    add column opening_minor bigint, -- before the statement's first entry of that day
    add column distinct_from bigint[]; -- deposits of other files that this one's file lists beside it

-- A negative payout is a debit of the bank account. Later deductions may leave nothing of a payout.
alter table tekil.payout drop constraint payout_amount_minor_check;
alter table tekil.payout_arrival drop constraint payout_arrival_arrived_minor_check;
alter table tekil.arrival_reversal drop constraint arrival_reversal_arrived_minor_check;

-- A provider's report that a payout failed: a status, or a reversal row (line_id). payout_id is set once both files have taken effect.
create table tekil.payout_failure (
    failure_id bigint generated always as identity primary key,
    file_id bigint not null references tekil.settlement_file,
    line_id bigint unique,
    provider_id bigint not null references tekil.provider,
    reference text,
    amount_minor bigint not null check (amount_minor >= 0),
    currency text not null references tekil.currency,
    payout_id uuid references tekil.payout on delete set null);
create index payout_failure_file on tekil.payout_failure (file_id);
create index payout_failure_payout on tekil.payout_failure (payout_id);
grant select, insert on tekil.payout_failure to tekil_engine;

-- What a file's lines added to, or deducted from, a payout of another file.
create table tekil.payout_change (
    payout_id uuid not null references tekil.payout on delete cascade,
    file_id bigint not null references tekil.settlement_file,
    amount_minor bigint not null,
    remainder int not null);
create index payout_change_payout on tekil.payout_change (payout_id);
create index payout_change_file on tekil.payout_change (file_id);
grant select on tekil.payout_change to tekil_engine;
