-- needs: versions/is_version_2_event versions/with_members messages/message_owner
-- Keeps version 2's events out of a version 1 merchant's outbox, so that no relay of any release sends them or waits for them.
-- They all have a stored body, and an ordinary charge's messages have none.
create or replace function tekil.admit_event() returns trigger
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    if tekil.is_version_2_event(new.kind) then
        if (select m.api_version from tekil.merchant m
             where m.merchant_id = (select o.merchant_id from tekil.message_owner o where o.operation_id = new.operation_id limit 1)) = 1 then
            return null;
        end if;
        new.body := tekil.with_members(new.body, null);
    end if;
    return new;
end
$$;
revoke all on function tekil.admit_event from public;
create or replace trigger api_version before insert on tekil.outbox_message
    for each row when (new.body is not null) execute function tekil.admit_event();
