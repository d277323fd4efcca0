-- What happened to a request: who asked, who decided and with what words, what the engine and the clock did.
select h.at_us, h.who, h.what, h.note
  from (select r.created_us as at_us, r.requested_by as who, 'requested' as what, null as note
          from console.action_request r where r.request_id = :request_id::uuid
        union all
        select d.at_us, d.decided_by, d.decision, d.reason from console.action_decision d where d.request_id = :request_id::uuid
        union all
        select n.at_us, n.written_by, 'note', n.note from console.note n where n.kind = 'request' and n.object_id = :request_id::uuid::text
        union all
        select d.at_us, d.decided_by, 'earlier_' || d.decision, d.reason
          from console.action_decision d where d.request_id = any (array(select console.objected_requests(:request_id::uuid))) and d.decision <> 'approve'
        union all
        select s.at_us, case when s.cause = 'withdraw' then r.requested_by end, s.to_state, null
          from console.action_step s join console.action_request r on r.request_id = s.request_id
         where s.request_id = :request_id::uuid and s.cause not in ('approve', 'reject', 'send_back')) h
 order by h.at_us, h.what
