-- needs: recovery/mark_possibly_sent audit/write_audit recovery/pause_outgoing
-- If the server's identity has changed, marks open operations as possibly sent, raises an alarm and returns one row.
-- commits_lost forces that, once per server start. Operators stay bound, so that failover needs no administrator.
create or replace function tekil.detect_restore(instance uuid, commits_lost boolean) returns table (signal text, payments bigint)
    language plpgsql security definer
    set search_path = pg_catalog
as $$
declare
    seen constant jsonb := tekil.server_identity();
    known tekil.server_state;
begin
    select * into known from tekil.server_state for update;
    signal := case when known.identity - 'timeline' <> seen - 'timeline' then 'copy'
                   when known.identity <> seen then 'timeline'
                   when commits_lost and (known.restored_at > pg_postmaster_start_time()) is not true then 'commits' end;
    if commits_lost or signal = 'copy' then
        perform tekil.pause_outgoing(null);
    elsif signal = 'timeline' then
        -- Only the engines that were running can tell a failover from a point-in-time recovery.
        perform tekil.pause_outgoing((
            select array_agg(i.instance_id) from tekil.engine_instance i
             where i.ended_at is null
               and i.heartbeat_at > coalesce(pg_last_xact_replay_timestamp() - interval '30 seconds', clock_timestamp() - interval '1 day')));
    end if;
    if signal is null then
        update tekil.server_state s set identity = seen where s.identity is null;
        return;
    end if;
    select m.processing + m.unknown into payments from tekil.mark_possibly_sent(instance) m;
    insert into tekil.alarm_event (kind, subject) values ('restore', signal);
    perform tekil.write_audit('engine', null, 'engine ' || instance, 'server.restore_detected', 'server', null,
        jsonb_build_object('before', known.identity, 'after', seen, 'payments', payments));
    return next;
end
$$;
revoke all on function tekil.detect_restore(uuid, boolean) from public;
grant execute on function tekil.detect_restore(uuid, boolean) to tekil_engine;
