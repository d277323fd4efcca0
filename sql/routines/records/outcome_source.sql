-- needs: compact/payment_history
-- Who decided the outcome of a payment, refund or withdrawal: provider, settlement (a file), operator, or engine (it was refused or
-- never sent). Null while it is open.
create or replace function tekil.outcome_source(id uuid) returns text
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    return (
        select case when o.cause = 'settlement' then 'settlement'
                    when o.cause in ('insufficient_funds', 'account_closed', 'not_sent', 'send_deadline') and not o.is_declined then 'engine'
                    when o.instance_id is null and (o.was = 'Unknown' or o.cause like 'request %') then 'operator'
                    else 'provider' end
          from ((select h.cause, h.instance_id, h.from_status, exists (select from tekil.provider_attempt a
                                                                       where a.operation_id = id and a.state = 'answered')
                   from tekil.payment p join tekil.payment_history h on h.operation_id = id
                  where p.operation_id = id and p.completed_at is not null order by h.version desc limit 1)
                union all
                (select c.cause, c.instance_id, c.from_status, f.decline_code is not null
                   from tekil.refund f join tekil.refund_state_change c on c.refund_id = id
                  where f.refund_id = id and f.completed_at is not null order by c.version desc limit 1)
                union all
                (select coalesce(k.facts ->> 'cause', k.facts ->> 'code'), k.instance_id, null, k.facts ->> 'step' <> 'declined'
                   from tekil.withdrawal w
                   join tekil.key_event k on (k.merchant_id, k.idempotency_key, k.operation_id) = (w.merchant_id, w.idempotency_key, id)
                  where w.withdrawal_id = id and w.completed_at is not null and k.kind = 'withdrawal' and k.facts ->> 'status' = w.status
                  order by k.event_id limit 1)) o (cause, instance_id, was, is_declined));
end
$$;
revoke all on function tekil.outcome_source(uuid) from public;
