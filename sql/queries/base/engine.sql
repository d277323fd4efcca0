-- An engine's registration, heartbeat and upkeep.

-- name: connection_limits
-- Each limit on this login's connections: its name, its size and how many are free. The one with the fewest free comes first.
select l.name, l.size, greatest(l.size - l.used, 0) as free
  from pg_roles r
  join pg_database d on d.datname = current_database()
 cross join lateral (select count(*) as on_server, count(*) filter (where a.usesysid = r.oid) as of_login,
                            count(*) filter (where a.datid = d.oid) as to_database
                       from pg_stat_get_activity(null) a where a.datid is not null and a.usesysid is not null) u
 cross join lateral (values
       ('max_connections', current_setting('max_connections')::int - current_setting('superuser_reserved_connections')::int
                           - coalesce(current_setting('reserved_connections', true)::int, 0), u.on_server),
       ('the connection limit of the login ' || r.rolname, case when not r.rolsuper then r.rolconnlimit end, u.of_login),
       ('the connection limit of the database ' || d.datname, case when not r.rolsuper then d.datconnlimit end, u.to_database)
     ) l (name, size, used)
 where r.rolname = session_user and l.size >= 0
 order by free

-- name: end
-- The instance has drained and leaves.
update tekil.engine_instance set heartbeat_at = clock_timestamp(), ended_at = clock_timestamp() where instance_id = $1

-- name: register_instance
-- Tells the database that this instance runs, as what and where.
insert into tekil.engine_instance (instance_id, program, version, host, pid, roles, http, admin_url, broker, secrets_keys,
    schema_version)
values ($1, $2, $3, $4, $5, $6::text[], $7, $8, $9, $10::text[], $11)
on conflict (instance_id) do update set heartbeat_at = clock_timestamp()
returning beats, (extract(epoch from heartbeat_at) * 1000000)::bigint

-- name: provider_states
-- What this instance sees of its providers, for people.
-- parameters: instance provider[] breaker[] in_flight[] usual_ms[] cause[]
insert into tekil.provider_state (instance_id, provider_id, breaker, in_flight, usual_ms, cause, since, updated_at)
select :instance::uuid, i.provider_id, i.breaker, i.in_flight, i.usual_ms, i.cause, clock_timestamp(), clock_timestamp()
  from unnest(:provider::bigint[], :breaker::text[], :in_flight::int[], :usual_ms::int[], :cause::text[]) as i (provider_id, breaker,
    in_flight, usual_ms, cause)
    on conflict (instance_id, provider_id) do update
       set breaker = excluded.breaker, in_flight = excluded.in_flight, usual_ms = excluded.usual_ms, cause = excluded.cause,
           since = case when provider_state.breaker = excluded.breaker then provider_state.since else excluded.since end,
           updated_at = excluded.updated_at

-- name: doorbell
-- Wakes those who show payments; it carries nothing and decides nothing.
select pg_catalog.pg_notify('tekil_changed', '')

-- name: heartbeat
-- The instance's sign of life, and what its row told before: an instance that remembers a later one knows that commits
-- were lost. No row: the same. It writes, so that with a synchronous standby its own commit waits for all that were
-- before it. Beside it, the second in which the instance was alive.
with before as (
    select i.instance_id, i.beats, i.heartbeat_at from tekil.engine_instance i where i.instance_id = $1 for no key update),
alive as (
    update tekil.engine_instance i
       set heartbeat_at = clock_timestamp(), beats = b.beats + 1
      from before b where i.instance_id = b.instance_id
    returning b.beats as beats_before, b.heartbeat_at as before_at, i.beats, i.heartbeat_at),
second as (
    insert into tekil.engine_beat (second, instance_id)
    select date_trunc('second', a.heartbeat_at), $1 from alive a
    on conflict do nothing)
select a.beats_before, (extract(epoch from a.before_at) * 1000000)::bigint, a.beats,
       (extract(epoch from a.heartbeat_at) * 1000000)::bigint
  from alive a

-- name: report_problems
-- Replaces the problems of the engine $1. One with another cause counts as new, which cancels its acknowledgement.
with solved as (delete from tekil.engine_problem p where p.instance_id = $1 and p.kind <> all ($2::text[]))
insert into tekil.engine_problem as p (instance_id, kind, cause, priority)
select $1, i.* from unnest($2::text[], $3::text[], $4::int[]) i
    on conflict (instance_id, kind) do update set cause = excluded.cause, priority = excluded.priority, since = excluded.since
 where p.cause <> excluded.cause

-- name: draining
-- The instance takes no new work any more and ends what is on its way.
update tekil.engine_instance set draining_at = clock_timestamp() where instance_id = $1 and draining_at is null
