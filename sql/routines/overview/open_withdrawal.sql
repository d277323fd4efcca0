-- needs: overview/pending_operation
-- The withdrawals that wait for an engine or a provider, since when, and from when they need an operator. One that awaits a decision
-- is left out. A payout that the provider reports as pending is in transit.
create or replace view tekil.open_withdrawal as
select w.withdrawal_id, w.status, s.since, n.overdue_at is not null as is_in_transit,
       coalesce(n.overdue_at, s.since + case when w.status = 'Processing' then interval '15 minutes'
                                             when v.can_inquiry or v.can_idempotent then interval '5 minutes' else '0' end) as alarm_at
  from tekil.withdrawal w
  join tekil.provider v on v.provider_id = w.provider_id
  left join tekil.action_request q on q.request_id = w.withdrawal_id and w.approval = 'pending'
  left join lateral (select k.at from tekil.key_event k
                      where (k.merchant_id, k.idempotency_key, k.operation_id) = (w.merchant_id, w.idempotency_key, w.withdrawal_id)
                        and k.kind = 'withdrawal' and k.facts ->> 'status' = w.status
                      order by k.event_id desc limit 1) e on true
 cross join lateral (select greatest(e.at, w.created_at, case w.status when 'Processing' then q.updated_at end) as since) s
  left join lateral (select x.overdue_at from tekil.pending_operation x where x.kind = 'withdrawal' and x.id = w.withdrawal_id limit 1) n on true
 where w.completed_at is null and q.state is distinct from 'pending';
