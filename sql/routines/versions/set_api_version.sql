-- needs: versions/is_version_2_event messages/message_owner
-- Sets a merchant's API version. Version 1 discards the undelivered events that it lacks, which would hold back later ones.
create or replace function tekil.set_api_version(merchant bigint, version int) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    update tekil.merchant m set api_version = version where m.merchant_id = merchant and m.api_version <> version;
    if found and version = 1 then
        delete from tekil.outbox_message m
         where tekil.is_version_2_event(m.kind)
           and (select o.merchant_id from tekil.message_owner o where o.operation_id = m.operation_id limit 1) = merchant;
        delete from tekil.webhook_delivery d where d.merchant_id = merchant and tekil.is_version_2_event(d.kind);
    end if;
end
$$;
revoke all on function tekil.set_api_version from public;
