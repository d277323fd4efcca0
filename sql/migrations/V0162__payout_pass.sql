-- The state of payout matching between its transactions, when too many payouts are open for one.

create table tekil.payout_pass (
    is_only boolean primary key default true check (is_only),
    began_at timestamptz,
    step int not null default 0
);
comment on table tekil.payout_pass is 'One row, which an engine locks while it matches a batch of payouts.';
comment on column tekil.payout_pass.began_at is 'Null between passes.';
comment on column tekil.payout_pass.step is 'The step of tekil.fit_payouts that runs next.';
insert into tekil.payout_pass default values;

create table tekil.payout_candidate (
    payout_id uuid primary key,
    due_at timestamptz not null,
    fingerprint text not null
);
create index payout_candidate_due on tekil.payout_candidate (due_at, payout_id);
comment on table tekil.payout_candidate is 'The payouts that the current pass has neither matched nor postponed.';
grant select on tekil.payout_candidate to tekil_engine;

create table tekil.planned_fit (
    fit_no bigint generated always as identity,
    payouts uuid[] not null,
    deposits bigint[] not null,
    rule text not null,
    is_sure boolean not null,
    primary key (is_sure, fit_no)
);
comment on table tekil.planned_fit is 'The fits that the current pass has yet to book, if sure, or to propose.';
