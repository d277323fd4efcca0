-- The withdrawals that wait for an engine or a provider, since when, and from when they need an operator. One that awaits a decision
-- is left out. A payout that the provider reports as pending is in transit, and a failed status inquiry does not change that.
create or replace view tekil.open_withdrawal as
select w.withdrawal_id, w.status, s.since, s.is_in_transit,
       s.since + case when w.status = 'Processing' then interval '15 minutes'
                      when s.is_in_transit then interval '7 days'
                      when v.can_inquiry or v.can_idempotent then interval '5 minutes' else '0' end as alarm_at
  from tekil.withdrawal w
  join tekil.provider v on v.provider_id = w.provider_id
  left join tekil.action_request q on q.request_id = w.withdrawal_id and w.approval = 'pending'
  left join lateral (select k.at, k.facts from tekil.key_event k
                      where (k.merchant_id, k.idempotency_key, k.operation_id) = (w.merchant_id, w.idempotency_key, w.withdrawal_id)
                        and k.kind = 'withdrawal' and k.facts ->> 'status' = w.status
                      order by k.event_id desc limit 1) e on true
 cross join lateral (select greatest(e.at, w.created_at, case w.status when 'Processing' then q.updated_at end) as since,
                            w.status = 'Unknown' and (w.unknown_reason = 'pending'
                                or w.unknown_reason = 'inquiry_failed' and e.facts ->> 'code' is not distinct from 'pending') as is_in_transit) s
 where w.completed_at is null and q.state is distinct from 'pending';
