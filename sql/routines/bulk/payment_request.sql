-- The requests about each payment: its own, and the bulk requests in which it is not skipped.
-- A refund or withdrawal is listed under its own id, with its bulk requests only.
create or replace view tekil.payment_request as
select r.operation_id, r.request_id, r.created_at, r.state in ('pending', 'approved', 'executing', 'unknown') as is_open
  from tekil.action_request r
union all
select i.operation_id, r.request_id, r.created_at, i.state = 'waiting' and r.state in ('pending', 'approved', 'executing')
  from tekil.action_item i join tekil.action_request r on r.request_id = i.request_id
 where i.state <> 'skipped';
