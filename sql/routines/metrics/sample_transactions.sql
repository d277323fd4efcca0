-- needs: metrics/begin_gauge_sample
-- Records the open transactions and lock waits. PostgreSQL keeps no total of lock wait time, so each waiting engine
-- connection counts for the whole second. It hides other logins' start times, so ages count from the first sighting.
create or replace function tekil.sample_transactions(moment timestamptz) returns void
    language plpgsql security definer
    set search_path = pg_catalog
as $$
declare
    sampled timestamptz[] := tekil.begin_gauge_sample('transactions', moment);
    waited_ms bigint;
begin
    if sampled is null then
        return;
    end if;
    insert into tekil.open_transaction (pid, virtual_id, login, application, first_seen_at, seen_at, waiting_since, blocked_by)
    select l.pid, l.virtualtransaction, a.usename, coalesce(a.application_name, ''), least(moment, l.waiting_since), moment,
           l.waiting_since, case when l.waiting_since is not null then pg_blocking_pids(l.pid) end
      from (select k.pid, k.virtualtransaction, min(coalesce(k.waitstart, moment)) filter (where not k.granted) as waiting_since
              from pg_locks k where k.virtualtransaction not like '%/0' group by k.pid, k.virtualtransaction) l
      join pg_stat_activity a on a.pid = l.pid
     where a.datname = current_database() and a.usename is not null and a.application_name is distinct from 'tekil metrics'
    on conflict (pid, virtual_id) do update
       set seen_at = excluded.seen_at, waiting_since = excluded.waiting_since, blocked_by = excluded.blocked_by;
    delete from tekil.open_transaction t where t.seen_at <> moment;

    select 1000 * count(*) into waited_ms from tekil.open_transaction t
     where t.waiting_since is not null and t.application like 'tekil %' and t.application not like 'tekil console%';
    update tekil.metric_state set lock_wait_ms = lock_wait_ms + waited_ms * cardinality(sampled) where waited_ms > 0;
    insert into tekil.metric_sample (step_seconds, scope, at, subject_id, lock_wait_ms)
    select 1, 'all', s, 0, waited_ms from unnest(sampled) s
    on conflict on constraint metric_sample_pkey do update set lock_wait_ms = waited_ms;
end
$$;
revoke all on function tekil.sample_transactions(timestamptz) from public;
grant execute on function tekil.sample_transactions(timestamptz) to tekil_engine;
