-- needs: recovery/mark_possibly_sent people/unbind_stale_operators
-- The owner's step after a restore: tekil.mark_possibly_sent, and forgetting the engines and login oids of the old server.
create or replace function tekil.after_restore(instance uuid)
    returns table (claimed bigint, kept bigint, processing bigint, unknown bigint)
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    return query select * from tekil.mark_possibly_sent(instance);
    update tekil.engine_instance i set ended_at = i.heartbeat_at
     where i.ended_at is null and i.heartbeat_at < greatest(pg_postmaster_start_time(), clock_timestamp() - interval '1 minute');
    perform tekil.unbind_stale_operators();
end
$$;
revoke all on function tekil.after_restore(uuid) from public;
