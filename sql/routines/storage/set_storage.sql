-- needs: storage/rebuild_records audit/write_audit
-- Changes the storage settings; null leaves one as it is, and a zero period means for ever.
-- Outcomes: done | rebuilt (migrate next) | engine_running | too_many_keys.
create or replace function tekil.set_storage(profile text, partitions int, new_window interval, bodies interval, new_inbox interval,
    new_uploads interval, by text) returns text
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    was tekil.storage;
    becomes tekil.storage;
    rebuilds boolean;
begin
    select * into was from tekil.storage for update;
    profile := coalesce(profile, was.key_profile);
    partitions := coalesce(partitions, was.key_partitions);
    rebuilds := profile <> was.key_profile or profile = 'hash' and partitions <> was.key_partitions;
    if rebuilds then
        if exists (select from tekil.engine_instance e where e.ended_at is null and e.heartbeat_at > now() - interval '15 seconds') then
            return 'engine_running';
        end if;
        lock table tekil.idempotency_record;
        -- Existing keys go to the default partition, which is read under a lock for each new day.
        if profile = 'time' and exists (select from tekil.idempotency_record offset 100000) then
            return 'too_many_keys';
        end if;
    end if;
    update tekil.storage s
       set key_profile = profile, key_partitions = partitions, key_window = coalesce(new_window, s.key_window),
           provider_bodies = nullif(coalesce(bodies, s.provider_bodies), '0'), inbox = coalesce(new_inbox, s.inbox),
           uploads = nullif(coalesce(new_uploads, s.uploads), '0')
    returning * into becomes;
    update tekil.kept_body set due_at = now() where becomes.provider_bodies is distinct from was.provider_bodies;
    if becomes is distinct from was then
        perform tekil.write_audit('owner', null, by, 'storage.set', 'storage', null,
            jsonb_build_object('keys', profile, 'partitions', partitions, 'keyWindow', becomes.key_window,
                'providerBodies', becomes.provider_bodies, 'inbox', becomes.inbox, 'uploads', becomes.uploads));
    end if;
    if not rebuilds then
        return 'done';
    end if;
    perform tekil.rebuild_records();
    return 'rebuilt';
end
$$;
revoke all on function tekil.set_storage(text, int, interval, interval, interval, interval, text) from public;
