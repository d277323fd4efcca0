-- What each provider report means in each state. sql/routines/reports/rules.sql fills it.
create table tekil.report_rule (
    kind text not null,
    state text not null,
    report text not null,
    verdict text not null check (verdict in ('apply', 'repeat', 'stale', 'contradiction')),
    case_kind text references tekil.case_kind,
    applies_to text check (applies_to in ('payment', 'step')),
    place int not null,
    primary key (kind, state, report),
    check ((verdict = 'contradiction') = (case_kind is not null))
);
grant select on tekil.report_rule to tekil_engine;

-- The reports that the rules have judged. The first response to a request is kept with its attempt instead.
create table tekil.judged_report (
    owner_id uuid not null,
    object_id uuid not null,
    kind text not null,
    state text not null,
    report text not null,
    verdict text not null,
    source text not null,
    reference text,
    amount_minor bigint,
    at timestamptz not null
);
comment on column tekil.judged_report.owner_id is 'The payment or withdrawal.';
create index judged_report_owner on tekil.judged_report (owner_id, at);
grant select, insert on tekil.judged_report to tekil_engine;

-- The money that an open case puts in doubt on an account, and how much of it is reserved.
create table tekil.case_hold (
    case_id bigint not null references tekil.reconciliation_case,
    account_id bigint not null,
    wanted_minor bigint not null check (wanted_minor > 0),
    held_minor bigint not null default 0,
    primary key (case_id, account_id),
    check (held_minor between 0 and wanted_minor)
);
create index case_hold_short on tekil.case_hold (account_id) where held_minor < wanted_minor;
grant select on tekil.case_hold to tekil_engine;

create table tekil.case_reservation (
    reservation_id uuid primary key,
    case_id bigint not null
);
create index case_reservation_case on tekil.case_reservation (case_id);
grant select on tekil.case_reservation to tekil_engine;

alter table tekil.stored_reservation drop constraint balance_reservation_holder_check,
    add constraint balance_reservation_holder_check check (holder in ('payment', 'refund', 'withdrawal', 'case')) not valid;

update tekil.case_kind set ends_by = '{book_difference,close_case}', meaning = 'a dispute was lost or opened again after it was won'
 where kind = 'dispute_contradicted';
update tekil.case_kind set ends_by = '{book_difference,close_case}' where kind = 'late_decline';
