-- Scheduled fetching of settlement data from providers' APIs. docs/reconciliation.md describes it.

insert into tekil.alarm_kind values
    ('fetch_failing', 'a provider''s settlement data cannot be fetched'),
    ('fetch_rejected', 'fetched settlement rows could not be read');

create table tekil.settlement_fetch (
    provider_id     bigint primary key references tekil.provider on delete cascade,
    starts_on       date,
    every           interval not null default '1 hour' check (every >= '1 minute'),
    next_at         timestamptz not null,
    next_day        date,
    page            text not null default '',
    fetched_through date,
    refetch_from    date,
    refetch_to      date,
    lease           uuid,
    leased_until    timestamptz,
    succeeded_at    timestamptz,
    failing_since   timestamptz,
    failed_at       timestamptz,
    error_cause     text check (error_cause in ('unreachable', 'unauthorized', 'rate_limited', 'unexpected', 'unusable', 'import_failed')),
    error_detail    text,
    rejected_at     timestamptz,
    rejected_rows   bigint not null default 0,
    check ((refetch_from is null) = (refetch_to is null) and refetch_from <= refetch_to is not false)
) with (fillfactor = 50);
comment on column tekil.settlement_fetch.starts_on is 'The first day to fetch. Null: fetching is off.';
comment on column tekil.settlement_fetch.next_day is 'The day that the current pass has reached. Null between passes.';
comment on column tekil.settlement_fetch.page is 'Where to continue within the next step''s day.';
comment on column tekil.settlement_fetch.fetched_through is 'The day on which the last complete pass ended; that day was not over yet.';
comment on column tekil.settlement_fetch.refetch_from is 'With refetch_to, the days that are still to be fetched again. They go first.';
grant select, update (next_at, next_day, page, fetched_through, refetch_from, refetch_to, lease, leased_until, succeeded_at,
    failing_since, failed_at, error_cause, error_detail, rejected_at, rejected_rows) on tekil.settlement_fetch to tekil_engine;

-- Recently fetched rows, so that an overlapping fetch adds no file and does not undo a void. The identity of settlement lines,
-- not this table, keeps a row from counting twice.
create table tekil.fetched_row (
    provider_id bigint not null,
    digest      bytea not null,
    file_id     bigint,
    fetched_at  timestamptz not null,
    primary key (provider_id, digest)
);
create index fetched_row_age on tekil.fetched_row (provider_id, fetched_at);
grant select, insert, update, delete on tekil.fetched_row to tekil_engine;
