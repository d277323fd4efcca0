-- The refund, withdrawal, capture, cancellation or bulk resolution that a request has started. A cancellation has succeeded if its payment is Canceled: the
-- hold may lapse, or the customer may pay, while it is under way.
create or replace function tekil.request_operation(held tekil.action_request)
    returns table (kind text, status text, decline_code text, failure_code text, unknown_reason text, provider_reference text)
    language sql stable rows 1
    set search_path = pg_catalog
as $$
    select 'refund', f.status, f.decline_code, f.failure_code, f.unknown_reason, f.provider_reference
      from tekil.refund f where f.refund_id = held.refund_id
    union all
    select 'withdrawal', w.status, w.decline_code, w.failure_code, w.unknown_reason, w.provider_reference
      from tekil.withdrawal w where w.withdrawal_id = held.request_id
    union all
    select o.kind, case when o.kind = 'capture' or o.completed_at is null then o.status
                        when p.stage = 'Canceled' then 'Completed' else 'Failed' end,
           o.decline_code, o.failure_code, o.unknown_reason, o.provider_reference
      from tekil.payment_step o join tekil.payment p on p.operation_id = o.payment_id where o.operation_id = held.request_id
    union all
    select 'items', case when bool_or(i.state = 'waiting') then 'Processing' when bool_or(i.state = 'applied') then 'Completed' else 'Failed' end,
           null, null, null, null
      from tekil.action_item i where i.request_id = held.request_id having count(*) > 0
$$;
revoke all on function tekil.request_operation from public;
