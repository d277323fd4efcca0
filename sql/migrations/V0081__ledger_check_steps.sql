-- The ledger check runs in short transactions, so its progress is stored between them.
alter table tekil.books_turn
    add column started_at   timestamptz,
    add column due          bigint[],
    add column whole        bigint[],
    add column done         int not null default 0,
    add column entries      bigint not null default 0,
    add column transactions bigint not null default 0,
    add column worked       interval not null default '0';
comment on column tekil.books_turn.due is 'The accounts of the check that is running, of which the first `done` are checked. Null between checks.';
comment on column tekil.books_turn.whole is 'Those of them that must still be summed from their first entry.';

drop function if exists tekil.measure_accounts;
drop function if exists tekil.books_findings;
