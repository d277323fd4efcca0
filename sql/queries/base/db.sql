-- The migrator, the preflight and the session settings.

-- name: local_backend
-- The server's process, if it runs on this machine.
select pg_backend_pid() where inet_server_addr() is null

-- name: digest_table_create
-- Which text the views and functions were built from: one row, or none while they are to be rebuilt.
CREATE TABLE IF NOT EXISTS tekil.routine_digest (
    one_row  boolean PRIMARY KEY DEFAULT true CHECK (one_row),
    digest   text NOT NULL,
    built_at timestamptz NOT NULL DEFAULT clock_timestamp()
)

-- name: no_time_limits
-- A migration takes as long as it takes, and waits for another migrator as long as that one works.
SELECT set_config('lock_timeout', '0', true), set_config('statement_timeout', '0', true)

-- name: routine_sources_set
-- Records the texts that the views and functions are built from.
with removed as (delete from tekil.routine_source where name <> all ($1::text[]))
insert into tekil.routine_source select * from unnest($1::text[], $2::text[])
on conflict (name) do update set checksum = excluded.checksum

-- name: interface
-- What running programs rely on: each function with its result, and each column of a view. Then the words
-- that create it in sql/routines.
-- A function is left out if a call with its arguments would be ambiguous, because another has defaults for the rest.
select p.oid::regprocedure || ' returns ' || pg_get_function_result(p.oid), 'function ' || p.pronamespace::regnamespace || '.' || p.proname || '('
  from pg_proc p
 where p.pronamespace in (to_regnamespace('tekil'), to_regnamespace('console')) and p.prokind = 'f'
   and not exists (select from pg_proc o
                    where o.pronamespace = p.pronamespace and o.proname = p.proname
                      and o.pronargs > p.pronargs and o.pronargs - o.pronargdefaults <= p.pronargs
                      and (o.proargtypes::oid[])[:p.pronargs - 1] = (p.proargtypes::oid[])[:p.pronargs - 1])
union all
select c.oid::regclass || '.' || a.attname || ' ' || format_type(a.atttypid, a.atttypmod),
       'view ' || c.relnamespace::regnamespace || '.' || c.relname
  from pg_class c join pg_attribute a on a.attrelid = c.oid
 where c.relnamespace in (to_regnamespace('tekil'), to_regnamespace('console')) and c.relkind = 'v'

-- name: oldest_program_set
-- What the contract migration $1 requires of programs.
update tekil.schema_version set oldest_program = $2 where version = $1

-- name: server_facts
-- What the preflight needs to know of the server, the database and this session.
select pg_backend_pid(), pg_is_in_recovery(), current_setting('transaction_read_only')::boolean, current_user::text,
       current_database()::text, current_setting('server_encoding')

-- name: console_drop
-- Schema console holds no data: it is dropped before tables change under it, and built anew.
DROP SCHEMA IF EXISTS console CASCADE

-- name: transactions_ended
-- Whether every transaction that wrote before $1 has ended.
select pg_snapshot_xmin(pg_current_snapshot()) >= $1::xid8

-- name: backfills_open
-- The unfinished backfills, and a transaction id that is newer than every open transaction's.
select version, pg_current_xact_id()::text from tekil.backfill where finished_at is null order by version

-- name: routine_sources
-- The texts that the views and functions were last built from.
select name, checksum from tekil.routine_source

-- name: lock_row_take
-- One migrator at a time, until its transaction ends.
SELECT version FROM tekil.schema_version WHERE version = 0 FOR UPDATE

-- name: lock_timeout
-- Sets how many milliseconds this session waits for a lock.
select set_config('lock_timeout', $1, false)

-- name: schema_create
-- The schema that holds everything. Another migrator may make it at the same moment.
CREATE SCHEMA IF NOT EXISTS tekil

-- name: short_locks
-- Payments queue behind a waiting lock request, so a migration soon gives up and tries again.
select set_config('lock_timeout', '200ms', true), set_config('statement_timeout', '0', true),
       set_config('idle_in_transaction_session_timeout', '0', true)

-- name: versions_read
-- What has been applied, in order.
SELECT version, name, checksum FROM tekil.schema_version WHERE version > 0 ORDER BY version

-- name: served_schemas
-- The database's schema, and the oldest that a program may be built for. The column is missing before schema 82.
select coalesce(max(v.version), 0), coalesce(max((to_jsonb(v) ->> 'oldest_program')::int), max(v.version), 0)
  from tekil.schema_version v

-- name: release_snapshot
-- Sent unprepared, this closes the portal of the last prepared statement, which would keep that statement's snapshot.
select

-- name: unsafe_settings
-- Settings with which a server can lose what it has confirmed.
SELECT s.name FROM unnest(ARRAY['fsync', 'full_page_writes']) s (name) WHERE current_setting(s.name) <> 'on'

-- name: lock_row_insert
-- The row that migrators lock.
INSERT INTO tekil.schema_version (version, name, checksum) VALUES (0, 'lock', '') ON CONFLICT (version) DO NOTHING

-- name: rebuild_locks
-- The statements that lock what a rebuild of the routines may change. $1: the texts of the routines that have triggers.
-- Every operation locks its idempotency record first, so that table's lock lets the running ones end. Then come the tables whose
-- triggers change, and the views. LOCK would also lock a view's tables, so a view gets its own owner again instead.
with triggered as (
    select to_regclass(m[3]) as relation,
           bool_or(m[1] is not null and exists (select from pg_trigger t where t.tgrelid = to_regclass(m[3]) and t.tgname = m[2])) as is_dropped
      from unnest($1::text[]) r (source), regexp_matches(r.source, '(drop )?trigger (?:if exists )?(\w+) [\w, ]*on (tekil\.\w+)', 'g') m
     where encode(sha256(convert_to(r.source, 'UTF8')), 'hex') not in (select s.checksum from tekil.routine_source s)
     group by 1)
select case c.relkind when 'v' then format('alter view %s owner to %s', c.oid::regclass, c.relowner::regrole)
       else format('lock table %s in %s mode', c.oid::regclass,
                   case when t.is_dropped then 'access exclusive' when g.is_first then 'exclusive' else 'share row exclusive' end) end
  from pg_class c left join triggered t on t.relation = c.oid
 cross join lateral (select c.oid = to_regclass('tekil.idempotency_record') as is_first) g
 where c.relnamespace in (to_regnamespace('tekil'), to_regnamespace('console')) and pg_has_role(c.relowner, 'usage')
   and (c.relkind = 'v' or t.relation is not null or g.is_first)
 order by not g.is_first, c.relkind = 'v', c.relnamespace = to_regnamespace('tekil'), c.oid

-- name: digest_insert
-- The views and functions are built.
INSERT INTO tekil.routine_digest (digest) VALUES ($1)

-- name: console_create
-- Schema console, empty.
CREATE SCHEMA console

-- name: running_engines
-- The engines with a recent heartbeat, oldest schema first. After a crash or a restore, no engine has a session.
-- $1 is the prefix of the database's roles.
select i.host || ':' || i.pid, i.version, coalesce((to_jsonb(i) ->> 'schema_version')::int, 0) as schema
  from tekil.engine_instance i
 where i.ended_at is null and i.heartbeat_at > clock_timestamp() - interval '30 seconds'
   and exists (select from pg_stat_activity a join pg_roles r on r.oid = a.usesysid
                where a.datname = current_database() and not r.rolsuper and pg_has_role(r.oid, $1::text || 'engine', 'usage')
                  and a.pid <> pg_backend_pid())
 order by schema

-- name: backfill_take
-- Locks an unfinished backfill for one batch. $2 is its table, whose size is the planner's estimate.
select b.position, b.rows_done, (select greatest(c.reltuples, 0)::bigint from pg_class c where c.oid = to_regclass($2))
  from tekil.backfill b where b.version = $1 and b.finished_at is null for update

-- name: backfill_add
-- A backfill migration is recorded at once, and runs after the routines are in place.
insert into tekil.backfill (version) values ($1)

-- name: version_insert
-- One applied migration.
INSERT INTO tekil.schema_version (version, name, checksum) VALUES ($1, $2, $3)

-- name: backfill_advance
-- Records a batch. A null position ends the backfill.
update tekil.backfill
   set position = $2, rows_done = rows_done + $3, finished_at = case when $2::text is null then clock_timestamp() end
 where version = $1

-- name: index_state
-- Whether the index is valid, and how to drop it. No row if it does not exist.
select i.indisvalid, 'drop index concurrently ' || i.indexrelid::regclass from pg_index i where i.indexrelid = to_regclass($1)

-- name: database_create
-- The workspace's database. CREATE DATABASE takes no parameters and runs in no transaction.
CREATE DATABASE tekil OWNER tekil_owner TEMPLATE template0

-- name: role_prefix
-- The prefix of this database's roles, from the owner of its schema, or of the database before the first migration.
-- No row if that is not one of Tekil's owner roles.
select p.prefix
  from pg_database d
  left join pg_namespace n on n.nspname = 'tekil'
 cross join substring(pg_get_userbyid(coalesce(n.nspowner, d.datdba))::text from '^(.*)owner$') p (prefix)
 where d.datname = current_database() and exists (select from pg_roles r where r.rolname = (p.prefix || 'login_maker')::name)

-- name: tables_exist
-- Whether a migrator has been here.
SELECT to_regclass('tekil.schema_version') IS NOT NULL AND to_regclass('tekil.routine_digest') IS NOT NULL

-- name: no_session_limits
-- For a statement that runs in no transaction, and takes as long as it takes.
select set_config('lock_timeout', '0', false), set_config('statement_timeout', '0', false)

-- name: forget_plans
-- Has the session's statements, and those within its functions, planned anew for the tables as they are now.
discard plans

-- name: version_table_create
-- Which migrations have been applied. Version 0 is no migration: it is the row that migrators lock.
CREATE TABLE IF NOT EXISTS tekil.schema_version (
    version    integer PRIMARY KEY CHECK (version >= 0),
    name       text NOT NULL,
    checksum   text NOT NULL,
    applied_at timestamptz NOT NULL DEFAULT clock_timestamp()
)

-- name: digest_delete
-- The views and functions are to be rebuilt.
DELETE FROM tekil.routine_digest

-- name: row_type_functions
-- The functions whose parsed body uses the row type of a table that gets a column with a default. $1: the migration's text.
-- For each, a statement that makes the function raise an error instead, and one that restores its body.
select format('create or replace function %s.%I(%s) returns %s language plpgsql as %L', p.pronamespace::regnamespace, p.proname,
              pg_get_function_arguments(p.oid), pg_get_function_result(p.oid),
              format('begin raise %L; end', 'call ' || p.proname || ' in a later migration than the one that adds the column')),
       pg_get_functiondef(p.oid)
  from pg_proc p
 where p.prosqlbody is not null and p.pronamespace in (to_regnamespace('tekil'), to_regnamespace('console'))
   and p.oid in (select d.objid
                   from regexp_matches($1::text, 'alter table (tekil\.\w+)\s[^;]*add column[^;]* default ', 'g') m
                   join pg_type t on t.typrelid = to_regclass(m[1])
                   join pg_depend d on d.refclassid = 'pg_type'::regclass and d.refobjid in (t.oid, t.typarray)
                  where d.classid = 'pg_proc'::regclass)
 order by p.oid

-- name: missing_roles
-- Those of Tekil's roles with the prefix $1 that the server lacks, or null.
select string_agg($1::text || r.name, ', ')
  from unnest(array['owner', 'engine', 'login_maker', 'support', 'operations', 'finance', 'auditor', 'admin']) r (name)
 where to_regrole($1::text || r.name) is null

-- name: digest_read
-- What the views and functions were built from.
SELECT digest FROM tekil.routine_digest
