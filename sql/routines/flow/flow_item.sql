-- Everything that the Overview counts and lists, each on one path. An operation is dated by its creation, and its path says where
-- it is now and how it got there. Each branch reads one table, and its filter stands outside, so that the branches merge in time order.
create or replace view tekil.flow_item as
select i.source, i.at, i.item_id collate "C" as item_id, i.operation_id, i.provider_id, i.path collate "C" as path, i.requests
  from (select 'operation' as source, p.created_at as at, p.operation_id::text as item_id, p.operation_id, p.provider_id,
               case when p.status in ('Completed', 'Failed') then concat(case when p.version > 2 or p.unknown_reason is not null then (
                             select case when bool_or(c.to_status in ('AwaitingCustomer', 'Authorized')) then 'held_'
                                         when bool_or(c.to_status = 'Unknown') then 'unknown_' end
                               from tekil.payment_state_change c where c.operation_id = p.operation_id) end,
                             case p.status when 'Completed' then 'completed' else 'failed' end)
                    when p.stage in ('AwaitingCustomer', 'Authorized') then 'held'
                    else lower(coalesce(p.stage, p.status) collate "C") collate "default" end as path,
               1::bigint as requests, true as is_there
          from tekil.payment p
        union all
        select 'operation'::text, f.created_at, f.refund_id::text, f.refund_id, f.provider_id,
               concat((select 'unknown_' from tekil.refund_state_change c where c.refund_id = f.refund_id and c.from_status = 'Unknown' limit 1),
                      lower(f.status collate "C")) collate "default", 1::bigint, true
          from tekil.refund f
        union all
        select 'operation'::text, w.created_at, w.withdrawal_id::text, w.withdrawal_id, w.provider_id,
               concat(case when w.status in ('Completed', 'Failed') and w.unknown_reason is not null then 'unknown_' end,
                      lower(w.status collate "C")) collate "default", 1::bigint, true
          from tekil.withdrawal w
        union all
        select 'operation'::text, t.created_at, t.transfer_id::text, t.transfer_id, 0::bigint, lower(t.status collate "C") collate "default",
               1::bigint, true
          from tekil.merchant_transfer t
        union all
        select 'event'::text, k.at, 'e' || k.event_id, coalesce((k.facts ->> 'firstOperationId')::uuid, k.operation_id), 0::bigint,
               case k.kind when 'duplicate' then 'in_progress' when 'refused' then 'invoice_paid' else k.kind end,
               coalesce((k.facts ->> 'times')::bigint, 1),
               k.kind in ('replay', 'duplicate', 'mismatch', 'refused', 'takeover')
                   and (k.kind <> 'refused' or k.facts ->> 'code' = 'duplicate-operation')
          from tekil.key_event k
        union all
        -- A charge of a failed payment is a double charge only if another payment has paid its invoice.
        select 'case'::text, c.opened_at, 'c' || c.case_id, c.operation_id, 0::bigint, 'double_charge'::text, 1::bigint,
               c.kind in ('duplicate_charge', 'late_capture')
                   and (select bool_and(f.is_voided) from tekil.reconciliation_case_fact f where f.case_id = c.case_id) is not true
                   and (c.kind = 'duplicate_charge' or exists (
                           select from tekil.payment p join tekil.payment o using (merchant_id, invoice_id, payment_type)
                            where p.operation_id = c.operation_id and o.operation_id <> p.operation_id and o.status = 'Completed'))
          from tekil.reconciliation_case c) i
 where i.is_there;
