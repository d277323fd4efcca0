-- The records that a request would change now, by a dry run.
select console.preview_changes(r.kind, r.object_id, r.amount_minor, r.evidence, r.reason_code)::text
  from console.action_request r where r.request_id = :request_id::uuid
