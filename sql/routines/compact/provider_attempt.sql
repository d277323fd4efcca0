-- needs: compact/capture_json
-- Every attempt: the stored ones, and the first one of a compact payment. The filter stands outside the union, because the
-- planner passes a join's key only into branches that have no WHERE.
create or replace view tekil.provider_attempt as
select a.operation_id, a.attempt, a.provider_id, a.lease_epoch, a.instance_id, a.request_body, a.send_before, a.state, a.http_status,
       a.answer_body, a.why, a.started_at, a.ended_at, a.provider_version, a.start_event, a.end_event, a.is_derived
  from (select s.operation_id, s.attempt, s.provider_id, s.lease_epoch, s.instance_id, s.request_body, s.send_before, s.state, s.http_status,
               s.answer_body, s.why, s.started_at, s.ended_at, s.provider_version, s.start_event, s.end_event, false as is_derived,
               true as is_there
          from tekil.stored_attempt s
        union all
        select p.operation_id, 1, p.provider_id, 1::bigint, p.accepted_by, null::text, p.send_before,
               case when p.completed_at is null then 'open' else 'answered' end, p.http_status,
               case when p.completed_at is not null then tekil.capture_json(p.operation_id, p.provider_reference, p.amount_minor, p.currency,
                                                             (select c.exponent from tekil.currency c where c.code = p.currency)) end,
               null::text, p.accepted_at, p.completed_at, p.provider_version, p.start_event, p.end_event, true,
               p.is_compact and p.send_before is not null and (p.completed_at is null or p.end_event is not null)
          from tekil.payment p) a
 where a.is_there;
grant select on tekil.provider_attempt to tekil_engine;
