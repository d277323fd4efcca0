-- needs: flow/flow_item
-- The operations that were counted while open, with the path that each is on now. That is null until a claim is accepted.
create or replace view tekil.flow_open_now as
select o.operation_id, o.at, o.provider_id, o.path,
       (select i.path from tekil.flow_item i where i.source = 'operation' and i.operation_id = o.operation_id and i.at = o.at limit 1) as path_now
  from tekil.flow_open o;
