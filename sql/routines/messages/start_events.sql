-- needs: messages/event_subscriber messages/next_event_position
-- Call it before a merchant subscribes to events. If it did so before and stopped, its list starts afresh, because an earlier cursor
-- would pass over the events that were not kept.
create or replace function tekil.start_events(merchant bigint) returns void
    language sql
    set search_path = pg_catalog
as $$
    insert into tekil.event_purge select merchant, tekil.next_event_position(merchant)
     where not exists (select from tekil.event_subscriber s where s.merchant_id = merchant)
       and (exists (select from tekil.merchant_event e where e.merchant_id = merchant)
            or exists (select from tekil.event_purge p where p.merchant_id = merchant))
    on conflict (merchant_id) do update set position = excluded.position
$$;
revoke all on function tekil.start_events from public;
