-- The requests that were sent for an operation and its steps.
select a.attempt, a.state, a.http_status, case when a.connection_closed then 'connection_closed' else a.why end,
       a.provider, a.request_body, a.answer_body, a.started_us, a.ended_us,
       a.send_before_us, o.step, o.id::text
  from (select :operation_id::uuid, null, 0
        union all
        select s.operation_id, s.kind, s.created_us from console.payment_step s
         where s.payment_id = :operation_id::uuid and s.operation_id <> s.payment_id) o (id, step, created_us)
 cross join lateral (select * from console.operation_attempt x where x.operation_id = o.id offset 0) a
 order by o.created_us, a.attempt
