-- needs: storage/add_key_days storage/drop_key_day
-- The upkeep of the time profile: adds partitions ahead and drops those that have expired. Payments wait behind its locks, so it
-- gives up after 100 ms, for example during a backup, and reports that it was blocked.
create or replace function tekil.rotate_key_days(out added int, out dropped int, out blocked boolean)
    language plpgsql security definer
    set search_path = pg_catalog
    set lock_timeout = '100ms'
as $$
begin
    added := 0;
    dropped := 0;
    blocked := false;
    -- Not SKIP LOCKED: tekil.purge_bodies locks this row every few seconds, and that must not look like "nothing is due".
    perform from tekil.storage s where s.key_profile = 'time' for no key update;
    if not found then
        return;
    end if;
    added := tekil.add_key_days(now());
    -- Adding scans the default partition, so drops wait for the next call. They share one transaction, because every change
    -- makes all sessions plan their statements again.
    while added = 0 and dropped < 40 and tekil.drop_key_day() loop
        dropped := dropped + 1;
    end loop;
exception when lock_not_available then
    added := 0;
    dropped := 0;
    blocked := true;
end
$$;
revoke all on function tekil.rotate_key_days() from public;
grant execute on function tekil.rotate_key_days() to tekil_engine;
