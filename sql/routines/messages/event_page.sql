-- needs: messages/event_json messages/message_type messages/event_subscriber versions/has_event
-- Up to `most` of a merchant's events after a position, oldest first, as rows for listOf(). A search stops after `most_examined`
-- events. Instead of a page, one row can have a problem: off | expired.
create or replace function tekil.event_page(merchant bigint, filters jsonb, after bigint, most int, most_examined int)
    returns table (body text, place bigint, problem text)
    language plpgsql stable rows 50
    set search_path = pg_catalog
    set enable_seqscan = off
    set enable_bitmapscan = off
    set jit = off
as $$
declare
    version constant int := (select m.api_version from tekil.merchant m where m.merchant_id = merchant);
    purged constant bigint := coalesce((select p.position from tekil.event_purge p where p.merchant_id = merchant), 0);
    created_from constant bigint := coalesce((filters ->> 'createdFrom')::bigint, 0);
    start constant bigint := greatest(after, purged, created_from - 1); -- an event is kept after it was created
    operation constant uuid := filters ->> 'operationId';
    examined int := 0;
    candidates refcursor;
    event tekil.merchant_event;
begin
    problem := case when not exists (select from tekil.event_subscriber s where s.merchant_id = merchant) then 'off'
                    when after < purged then 'expired' end;
    if problem is not null then
        return next;
        return;
    elsif operation is null then
        open candidates for select * from tekil.merchant_event e where e.merchant_id = merchant and e.position > start order by e.position;
    else
        open candidates for select * from (select * from tekil.merchant_event x where x.operation_id = operation offset 0) e
                             where e.merchant_id = merchant and e.position > start order by e.position;
    end if;
    while most > 0 and examined < most_examined loop
        fetch candidates into event;
        exit when not found;
        examined := examined + 1;
        if tekil.has_event(version, event.kind) and extract(epoch from event.created_at) * 1000000 >= created_from
           and (tekil.message_type(event.kind) = filters ->> 'type') is not false then
            return query select tekil.event_json(event), event.position, null;
            most := most - 1;
        end if;
    end loop;
    close candidates;
    return query select null, event.position, null where most > 0;
end
$$;
revoke all on function tekil.event_page from public;
grant execute on function tekil.event_page to tekil_engine;
