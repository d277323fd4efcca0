-- Rows that are no evidence, what identifies a bank entry, payouts that fail, shrink or are negative, and the clearing report.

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

-- claimed_minor: the gross amount of a payment's movement that the line reports, if it is the first to. adjusted_minor: what was posted
-- for an adjustment or a reserve, credited to clearing. Both are null until the lines of an earlier release have been read again.
alter table tekil.clearing_line add column claimed_minor bigint, add column adjusted_minor bigint;
-- Of a provider that also takes payments from accounts: the token payments' share of the payout.
alter table tekil.clearing_payout add column claimed_minor bigint not null default 0;
update tekil.clearing_payout c set claimed_minor = s.net_minor
  from (select l.payout_id, sum(l.net_minor) as net_minor from tekil.clearing_line l group by l.payout_id) s where s.payout_id = c.payout_id;
update tekil.settlement_file f set cleared_line = 0 where f.file_id in (select c.file_id from tekil.clearing_line c);
create index settlement_line_nameless_rest on tekil.settlement_line (provider_id)
    where payment_id is null and kind in ('capture_reversal', 'void', 'chargeback_reversal');

-- What a file's cleared lines add to the provider's balance, to be paid out. A trigger on tekil.clearing_line keeps it.
create table tekil.clearing_file (
    file_id bigint not null references tekil.settlement_file,
    currency text not null references tekil.currency,
    provider_id bigint not null references tekil.provider,
    net_minor bigint not null,
    primary key (file_id, currency));
insert into tekil.clearing_file (file_id, currency, provider_id, net_minor)
select c.file_id, coalesce(l.fee_currency, c.currency), c.provider_id, -sum(c.fee_minor)
  from tekil.clearing_line c join tekil.settlement_line l using (line_id) group by 1, 2, 3;

-- The open clearing items of payments, so that a report reads no settled payment. They are out of date for a payment in
-- tekil.clearing_change, which is a queue without a key: a writer never waits, and a change during a refresh is not lost.
create table tekil.clearing_open_item (
    operation_id uuid not null,
    provider_id bigint not null,
    currency text not null,
    kind text not null,
    reference text not null,
    amount_minor bigint not null,
    since timestamptz not null,
    primary key (operation_id, currency, kind));
create table tekil.clearing_change (operation_id uuid not null);
create index clearing_change_payment on tekil.clearing_change (operation_id);
insert into tekil.clearing_change (operation_id)
select t.operation_id from tekil.account a join tekil.ledger_entry e using (account_id) join tekil.ledger_transaction t using (transaction_id)
 where a.purpose = 'clearing' and t.operation_id is not null
union
select c.operation_id from tekil.reconciliation_case c where c.written_off_minor <> 0;

-- Earlier releases left out reversals of payouts, negative payouts and bank debits. A debit's text was not kept, so its match is only
-- proposed.
insert into tekil.payout_failure (file_id, line_id, provider_id, reference, amount_minor, currency, payout_id)
select l.file_id, l.line_id, l.provider_id, l.provider_ref, abs(l.amount_minor), l.currency,
       (select (array_agg(p.payout_id))[1] from tekil.payout p join tekil.settlement_file h using (file_id)
         where p.names[1] = l.provider_ref and p.provider_id = l.provider_id and p.currency = l.currency
           and 'held' not in (h.consequences, f.consequences) having count(*) = 1)
  from tekil.settlement_file f join tekil.settlement_line l using (file_id)
 where f.kind = 'transactions' and l.provider_type = 'payout_reversal' and l.is_booked;
update tekil.payout p set next_at = clock_timestamp() where p.payout_id in (select x.payout_id from tekil.payout_failure x);
insert into tekil.payout (payout_id, provider_id, file_id, line_id, names, amount_minor, currency, pays_on, next_at)
select gen_random_uuid(), l.provider_id, l.file_id, l.line_id, array_remove(array[l.provider_ref], null), -l.amount_minor, l.currency,
       coalesce(l.value_date, l.event_at::date), clock_timestamp()
  from tekil.clearing_line c join tekil.settlement_line l using (line_id)
 where l.kind = 'payout' and l.provider_type = 'payout' and l.amount_minor > 0 and coalesce(l.value_date, l.event_at::date) is not null;
insert into tekil.deposit (line_id, file_id, account, amount_minor, currency, came_on, name, source, place, is_counted)
select l.line_id, l.file_id, upper(regexp_replace(coalesce(l.other_refs ->> 'acquirerMerchant', ''), '[^A-Za-z0-9]', '', 'g') collate "C"),
       l.amount_minor, l.currency, coalesce(l.value_date, l.booking_date), md5('debit ' || l.line_id)::uuid,
       concat_ws(' ', f.provider_id, f.profile, f.profile_version), (f.consequences <> 'held')::int, false
  from tekil.settlement_file f join tekil.settlement_line l using (file_id)
 where f.kind = 'statement' and l.kind = 'entry' and l.is_booked and l.amount_minor < 0 and coalesce(l.value_date, l.booking_date) is not null
   and (coalesce(l.value_date, l.booking_date) > current_date - 100
        or (l.currency, l.amount_minor) in (select p.currency, p.amount_minor from tekil.payout p where p.amount_minor < 0
                                            union all select x.currency, -x.amount_minor from tekil.payout_failure x));
