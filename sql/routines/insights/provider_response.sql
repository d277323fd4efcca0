-- needs: compact/provider_attempt
-- How long each provider response took. Only those up to a payment's completed_at count, so that its latency never changes.
create or replace view tekil.provider_response as
select a.operation_id, a.attempt, a.ended_at, r.ms, r.ms > 1000 as is_slow
  from tekil.provider_attempt a, lateral (select (date_part('epoch', a.ended_at - a.started_at) * 1000)::bigint as ms) r
 where a.state = 'answered';
