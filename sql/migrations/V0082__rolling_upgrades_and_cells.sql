-- rolling: contract 82
-- The first schema that later releases can upgrade while its engines run. docs/upgrades.md has the rules.
alter table tekil.schema_version add column oldest_program int;
comment on column tekil.schema_version.oldest_program is 'Set by a contract migration: programs built for an older schema cannot run from here on.';

alter table tekil.engine_instance add column schema_version int;
comment on column tekil.engine_instance.schema_version is 'The schema that the engine was built for. Null before schema 82.';

create table tekil.routine_source (
    name     text primary key,
    checksum text not null
);
comment on table tekil.routine_source is 'The files that the views and functions were last built from, so that an upgrade replaces only the changed ones.';

create table tekil.backfill (
    version     int primary key references tekil.schema_version,
    position    text,
    rows_done   bigint not null default 0,
    finished_at timestamptz
);
comment on table tekil.backfill is 'The progress of each backfill migration. position is where its next batch starts.';

create table tekil.cell (
    one_row boolean primary key default true check (one_row),
    name    text not null constraint cell_name check (name ~ '^[a-z][a-z0-9]{0,15}$')
);
comment on table tekil.cell is 'The name by which a load balancer routes to this database. No row if it has none.';
grant select on tekil.cell to tekil_engine;

insert into tekil.alarm_kind values ('wal_archive', 'PostgreSQL cannot archive its WAL');
