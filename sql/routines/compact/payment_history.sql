-- Every state change: the stored ones, and the only one of a compact payment. The filter stands outside, as in tekil.provider_attempt.
create or replace view tekil.payment_history as
select h.operation_id, h.version, h.from_status, h.to_status, h.cause, h.instance_id, h.at
  from (select s.operation_id, s.version, s.from_status, s.to_status, s.cause, s.instance_id, s.at, true as is_there
          from tekil.payment_state_change s
        union all
        select p.operation_id, 2::bigint, 'Processing'::text, 'Completed'::text, 'captured'::text, p.accepted_by, p.completed_at,
               p.is_compact and p.status = 'Completed'
          from tekil.payment p) h
 where h.is_there;
grant select on tekil.payment_history to tekil_engine;
