-- needs: console/version people/uuid_of
-- The five latest requests before this one that an approver rejected or sent back, and that have its kind and object, or that resolve
-- one of its operations. An objection thus survives when an operation moves into, out of or between bulk requests.
create function console.objected_requests(request uuid) returns setof uuid
    language plpgsql stable security definer rows 5
    set search_path = pg_catalog
    set jit = off
as $$
declare
    later constant tekil.action_request := (select r from tekil.action_request r where r.request_id = request);
    operations constant uuid[] := array(select i.operation_id from tekil.action_item i where i.request_id = request
                                        union all
                                        select tekil.uuid_of(later.object_id) where later.kind like 'resolve%');
begin
    return query
    select r.request_id from tekil.action_request r
     where r.request_id = any (array(
               select x.request_id from tekil.action_request x where x.object_id = nullif(later.object_id, 'new') and x.kind = later.kind
               union
               select x.request_id from tekil.action_request x where x.object_id = any (operations::text[]) and x.kind like 'resolve%'
               union
               select i.request_id from tekil.action_item i where i.operation_id = any (operations)))
       and r.created_at < later.created_at
       and exists (select from tekil.action_decision d where d.request_id = r.request_id and d.decision <> 'approve')
     order by r.created_at desc limit 5;
end
$$;
revoke all on function console.objected_requests(uuid) from public;
grant execute on function console.objected_requests(uuid) to tekil_support, tekil_auditor, tekil_admin;
