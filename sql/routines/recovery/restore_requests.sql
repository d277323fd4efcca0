-- needs: actions/execute_action
-- Open requests may have been executed after the restore point. An approved refund, withdrawal, capture or cancellation is started
-- under its fixed id, so that the provider is asked about that id.
-- Every other request becomes stale; the mark warns whoever requests the refund again. A bulk resolution skips its remaining payments.
create or replace function tekil.restore_requests(instance uuid) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    request tekil.action_request;
begin
    update tekil.action_item i set state = 'skipped', code = 'stale', detail = 'restored'
      from tekil.action_request r where r.state = 'executing' and i.request_id = r.request_id and i.state = 'waiting';
    for request in
        update tekil.action_request r set facts = r.facts || '{"restored":true}' where r.state in ('pending', 'approved')
        returning r.*
    loop
        if (request.refund_id is not null or request.kind in ('capture_payment', 'cancel_payment', 'send_withdrawal')) and request.state = 'approved' then
            perform tekil.execute_action(request.request_id, request.lease_epoch, instance);
        else
            perform tekil.move_request(request.request_id, 'stale', 'restore', 'stale');
        end if;
    end loop;
end
$$;
revoke all on function tekil.restore_requests(uuid) from public;
