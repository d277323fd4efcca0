-- The counts of the Overview's state machine. See sql/routines/flow/README.md.

-- The items of tekil.flow_item in a bucket of `width` seconds. An item can stand for several requests. Provider 0 is none.
create table tekil.flow_rollup (
    path        text collate "C" not null,
    width       int not null,
    bucket      timestamptz not null,
    provider_id bigint not null,
    items       bigint not null,
    requests    bigint not null,
    primary key (path, width, bucket, provider_id)
) with (fillfactor = 90);

-- The operations that had not ended when they were counted, and the path that they count for. Null: only claimed by then.
create table tekil.flow_open (
    operation_id uuid primary key,
    at           timestamptz not null,
    provider_id  bigint not null,
    path         text collate "C"
);
create index flow_open_at on tekil.flow_open (at);

-- The times [counted_from, counted_until) are counted. checked_id is the last open operation that was checked.
create table tekil.flow_progress (
    only_row      boolean primary key default true check (only_row),
    counted_from  timestamptz,
    counted_until timestamptz,
    checked_id    uuid
);
insert into tekil.flow_progress default values;
