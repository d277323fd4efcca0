-- needs: compact/payment_history
-- A payment's, refund's or withdrawal's status, and once it is final, when and by what: settlement | operators | provider.
create or replace function tekil.outcome_facts(id uuid) returns jsonb
    language sql stable
    set search_path = pg_catalog
as $$
    select jsonb_strip_nulls(jsonb_build_object('status', o.status, 'object', o.object,
               'endedUs', (extract(epoch from o.completed_at) * 1000000)::bigint,
               'endedBy', case when o.completed_at is null then null
                               when o.cause = 'settlement' then 'settlement'
                               when exists (select from tekil.action_request q
                                             where q.operation_id = o.operation_id and q.object_id = id::text
                                               and q.kind like 'resolve%' and q.state = 'executed')
                                    or exists (select from tekil.action_item i
                                                where i.operation_id = id and i.state = 'applied' and o.cause = 'request ' || i.request_id)
                                    or o.object = 'withdrawal' and o.cause is not null then 'operators'
                               else 'provider' end))
      from (select 'payment' as object, p.operation_id, coalesce(p.stage, p.status) as status, p.completed_at,
                   (select s.cause from tekil.payment_history s where s.operation_id = id order by s.version desc limit 1) as cause
              from tekil.payment p where p.operation_id = id
            union all
            select 'refund', r.operation_id, r.status, r.completed_at,
                   (select s.cause from tekil.refund_state_change s where s.refund_id = id order by s.version desc limit 1)
              from tekil.refund r where r.refund_id = id
            union all
            select 'withdrawal', null, w.status, w.completed_at,
                   (select e.facts ->> 'cause' from tekil.key_event e
                     where (e.merchant_id, e.idempotency_key, e.operation_id) = (w.merchant_id, w.idempotency_key, id)
                       and e.kind = 'withdrawal' and e.facts ->> 'step' = 'resolved' limit 1)
              from tekil.withdrawal w where w.withdrawal_id = id) o
$$;
revoke all on function tekil.outcome_facts(uuid) from public;
