-- needs: messages/message_id versions/has_event
-- The position of a merchant's event with this id, or null.
create or replace function tekil.find_event(merchant bigint, id text) returns bigint
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    operation constant uuid := substring(id from '^([0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})_');
begin
    return (select max(e.position) from (select * from tekil.merchant_event x where x.operation_id = operation offset 0) e
              join tekil.merchant m on m.merchant_id = e.merchant_id
             where e.merchant_id = merchant and tekil.message_id(e.operation_id, e.sequence, e.kind, e.body) = id
               and tekil.has_event(m.api_version, e.kind));
end
$$;
revoke all on function tekil.find_event from public;
grant execute on function tekil.find_event to tekil_engine;
