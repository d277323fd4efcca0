-- Withdrawals and merchants' refunds pause after a restore.
create table tekil.outgoing_pause (
    only_row        boolean primary key default true check (only_row),
    since           timestamptz not null default clock_timestamp(),
    awaited_engines uuid[],
    last_account    bigint,
    last_merchant   bigint
);
comment on table tekil.outgoing_pause is 'Has a row while new withdrawals and merchants'' refunds are refused.';
comment on column tekil.outgoing_pause.awaited_engines is 'After a failover: the engines that have yet to confirm their commits. Null if only an administrator can resume.';
comment on column tekil.outgoing_pause.last_account is 'This and last_merchant: where the sequences stood before they skipped ahead.';
grant select on tekil.outgoing_pause to tekil_engine;

insert into tekil.alarm_kind values ('outgoing_paused', 'withdrawals and refunds are paused after a restore');
