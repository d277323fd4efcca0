-- The requests that were sent back and still wait for their requester: not withdrawn, and not replaced by a later one.
create or replace view tekil.returned_request as
select r.request_id
  from tekil.action_request r join tekil.operator o on o.operator_id = r.requested_by and not o.disabled
 where r.state = 'sent_back'
   and not exists (select from tekil.action_request n
                    where n.object_id = r.object_id and n.kind = r.kind and n.created_at > r.created_at
                      and (r.object_id <> 'new' or n.effect_hash = r.effect_hash));
