-- needs: console/people/reads_customers console/payments/derived_body compact/provider_attempt
-- The requests that were sent to providers for operations of every kind, and their responses.
create view console.operation_attempt as
select a.operation_id, a.attempt, a.state, a.http_status, a.why, v.name as provider, a.instance_id,
       case when console.reads_customers() then coalesce(a.request_body, console.derived_body(a.operation_id, 'charge')) end as request_body,
       case when console.reads_customers() then
           case when a.is_derived then console.derived_body(a.operation_id, 'capture') -- operators may not call what derives it
                else (select s.answer_body from tekil.stored_attempt s where s.operation_id = a.operation_id and s.attempt = a.attempt) end
       end as answer_body,
       (extract(epoch from a.started_at) * 1000000)::bigint as started_us,
       (extract(epoch from a.ended_at) * 1000000)::bigint as ended_us,
       (extract(epoch from a.send_before) * 1000000)::bigint as send_before_us,
       -- A call without a response ends before its timeout only if the connection ends.
       a.why = 'no_answer' and a.ended_at < a.started_at + interval '0.9 milliseconds' * v.timeout_ms as connection_closed
  from tekil.provider_attempt a join tekil.provider v on v.provider_id = a.provider_id;
grant select on console.operation_attempt to tekil_support, tekil_auditor, tekil_admin;
