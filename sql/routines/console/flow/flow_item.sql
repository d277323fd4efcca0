-- needs: console/version flow/flow_item
-- The operations, repeated requests, takeovers and double charges that console.flow_counts counts. Read it within console.flow_spans.
-- For a repeated request, operation_id is the operation that it repeats.
create view console.flow_item as
select i.source, i.at, (extract(epoch from i.at) * 1000000)::bigint as at_us, i.item_id, i.operation_id, i.path, i.requests,
       case when i.source = 'event' then (
           select k.idempotency_key from tekil.key_event k where k.event_id = substr(i.item_id, 2)::bigint) end as request_key,
       coalesce(case when i.source = 'event' then (select s.payment_id from tekil.payment_step s where s.operation_id = i.operation_id) end,
                i.operation_id) as record_id
  from tekil.flow_item i;
grant select on console.flow_item to tekil_support, tekil_auditor, tekil_admin;
