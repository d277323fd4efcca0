-- The day close. docs/day-close.md describes it.

create table tekil.ledger_calendar (
    only_row     boolean primary key default true check (only_row),
    time_zone    text not null default 'Europe/Istanbul',
    posts_from   timestamptz not null default '-infinity',
    locked_until timestamptz not null default '-infinity' check (locked_until <= posts_from),
    awaited      text[]
);
comment on column tekil.ledger_calendar.time_zone is 'The time zone of the days that are still open.';
comment on column tekil.ledger_calendar.posts_from is 'A posting with an earlier time is dated at this instant. See tekil.posting_time.';
comment on column tekil.ledger_calendar.locked_until is 'The ledger refuses rows that are dated earlier.';
comment on column tekil.ledger_calendar.awaited is 'Transactions that may not have seen the last change of the two instants. Null: not yet listed.';
insert into tekil.ledger_calendar default values;
create trigger never_deleted before delete or truncate on tekil.ledger_calendar for each statement execute function tekil.refuse_change();
create trigger never_unlocked before update on tekil.ledger_calendar
    for each row when (new.locked_until < old.locked_until) execute function tekil.refuse_change();
grant select on tekil.ledger_calendar to tekil_engine;

-- Finds one day's entries. Unlike a B-tree, it costs a posting next to nothing.
create index ledger_entry_time on tekil.ledger_entry using brin (posted_at) with (autosummarize = on);

create table tekil.closed_day (
    day        date primary key,
    time_zone  text not null,
    starts_at  timestamptz not null,
    ends_at    timestamptz not null check (ends_at >= starts_at),
    request_id uuid not null references tekil.action_request,
    closed_at  timestamptz not null,
    digest     text not null
);
grant select on tekil.closed_day to tekil_engine;

-- The trial balance of a closed day. Balances are signed as entries are: credits are positive.
create table tekil.day_balance (
    day           date not null references tekil.closed_day deferrable initially deferred,
    account_code  text not null,
    currency      text not null references tekil.currency,
    account_name  text not null,
    opening_minor numeric not null,
    debit_minor   numeric not null,
    credit_minor  numeric not null,
    closing_minor numeric not null check (closing_minor = opening_minor + credit_minor - debit_minor),
    primary key (day, account_code, currency)
);

-- A closed day's entries by posting kind and account code. See tekil.sum_entries for the checksum.
create table tekil.day_posting (
    day          date not null references tekil.closed_day deferrable initially deferred,
    kind         text not null,
    account_code text not null,
    currency     text not null references tekil.currency,
    is_credit    boolean not null,
    entries      bigint not null,
    amount_minor numeric not null check (amount_minor > 0),
    checksum     numeric not null,
    primary key (day, kind, account_code, currency, is_credit)
);

-- The sums of a close that is being executed, slice by slice. The day -infinity holds the history before the first closed day.
create table tekil.day_close_progress (
    request_id   uuid primary key references tekil.action_request,
    summed_until timestamptz not null
);
create table tekil.day_close_sum (
    like tekil.day_posting,
    request_id uuid not null references tekil.day_close_progress on delete cascade,
    primary key (request_id, day, kind, account_code, currency, is_credit)
);

-- Checklist items that operators carried, as they were then, until their day is closed.
create table tekil.day_carry (
    day          date not null,
    item         text not null,
    kind         text not null,
    amount_minor numeric,
    currency     text,
    note         text not null,
    operator_id  bigint not null references tekil.operator,
    carried_at   timestamptz not null,
    primary key (item, day)
);

-- The carried items that were still open when their day was closed.
create table tekil.closed_day_item (
    day          date not null references tekil.closed_day,
    item         text not null,
    kind         text not null,
    object_id    text not null,
    provider_id  bigint,
    detail       text,
    amount_minor numeric,
    currency     text,
    since        timestamptz not null,
    note         text not null,
    operator_id  bigint not null references tekil.operator,
    carried_at   timestamptz not null,
    primary key (day, item)
);

do $$
declare
    name text;
begin
    foreach name in array array['closed_day', 'day_balance', 'day_posting', 'closed_day_item'] loop
        execute format('create trigger append_only before update or delete or truncate on tekil.%I '
                       'for each statement execute function tekil.refuse_change()', name);
    end loop;
end
$$;

-- When each provider had payments, by quarter of an hour, so that a checklist need not read a day's payments.
create table tekil.provider_activity (
    quarter     timestamptz not null,
    provider_id bigint not null,
    first_at    timestamptz not null,
    last_at     timestamptz not null,
    primary key (quarter, provider_id)
);
create table tekil.provider_activity_span (
    only_row boolean primary key default true check (only_row),
    noted    tstzrange not null default 'empty'
);
insert into tekil.provider_activity_span default values;

alter table tekil.action_kind drop constraint action_kind_object, add constraint action_kind_object
    check (object in ('payment', 'refund', 'limit', 'operator', 'file', 'case', 'merchant', 'provider', 'webhook', 'account', 'day'));
insert into tekil.action_kind (kind, object, moves_money, needs_evidence, enabled, meaning) values
    ('close_day', 'day', false, false, true, 'close a day of the ledger, and any open days before it');
insert into tekil.action_right (kind, role, may_request, may_decide) values
    ('close_day', 'operations', true, false),
    ('close_day', 'finance', true, true);
insert into tekil.action_limit (limit_id, measure, kind, role, currency, value)
select 'valid_for.close_day', l.measure, 'close_day', null, null, l.value from tekil.action_limit l where l.limit_id = 'valid_for.write_off';
insert into tekil.action_reason (kind, code, meaning) values
    ('close_day', 'reviewed', 'the checklist has been reviewed'),
    ('close_day', 'other', 'something else; the text says what');
insert into tekil.action_code values
    ('day_closed', 'refused', 'This day is already closed.'),
    ('day_not_ended', 'refused', 'This day has not ended yet.'),
    ('items_open', 'refused', 'The checklist has items that are neither resolved nor carried.'),
    ('postings_open', 'refused', 'The close is waiting for a database transaction that writes to the ledger.');

-- Postings are dated by the clock, so the condition spares them the call.
create function tekil.check_transaction_date() returns trigger
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    if new.posted_at < (select c.locked_until from tekil.ledger_calendar c where c.only_row) then
        raise exception 'ledger transaction % is dated in a closed day', new.transaction_id using errcode = 'P0001';
    end if;
    return null;
end
$$;
revoke all on function tekil.check_transaction_date() from public;
create trigger in_open_day after insert on tekil.ledger_transaction
    for each row when (new.posted_at < transaction_timestamp()) execute function tekil.check_transaction_date();

create or replace function tekil.check_entries() returns trigger
    language plpgsql
    set search_path = pg_catalog, pg_temp
as $$
declare
    bad text;
    open_from constant timestamptz := (select c.locked_until from tekil.ledger_calendar c where c.only_row);
begin
    perform from fresh n group by n.transaction_id
     having sum(n.amount_minor) <> 0 or min(n.currency collate "C") <> max(n.currency collate "C")
         or bool_or((select a.currency from tekil.account_row(n.account_id) a) is distinct from n.currency)
         or min(n.posted_at) < open_from
         or (select t.posted_at >= open_from from tekil.ledger_transaction t where t.transaction_id = n.transaction_id) is not true
         or count(*) <> (select count(*) from tekil.ledger_entry e where e.transaction_id = n.transaction_id);
    if not found then
        return null;
    end if;
    select n.transaction_id into bad from fresh n
     where (select true from tekil.ledger_transaction t where t.transaction_id = n.transaction_id) is null limit 1;
    if found then
        raise exception 'there is no ledger transaction %', bad using errcode = '23503';
    end if;
    select n.transaction_id into bad from fresh n
     where least(n.posted_at, (select t.posted_at from tekil.ledger_transaction t where t.transaction_id = n.transaction_id)) < open_from limit 1;
    if found then
        raise exception 'ledger transaction % is dated in a closed day', bad using errcode = 'P0001';
    end if;
    select n.account_id into bad from fresh n
     where (select a.currency from tekil.account_row(n.account_id) a) is distinct from n.currency limit 1;
    if found then
        raise exception 'there is no account % in the currency of this entry', bad using errcode = '23503';
    end if;
    select n.transaction_id into bad from fresh n
     group by n.transaction_id, n.currency having sum(n.amount_minor) <> 0 limit 1;
    if found then
        raise exception 'ledger transaction % does not balance', bad using errcode = 'P0001';
    end if;
    select n.transaction_id into bad
      from (select transaction_id, count(*) as lines from fresh group by transaction_id) n
     where n.lines <> (select count(*) from tekil.ledger_entry e where e.transaction_id = n.transaction_id) limit 1;
    if found then
        raise exception 'ledger transaction % already has its entries', bad using errcode = 'P0001';
    end if;
    return null;
end
$$;
