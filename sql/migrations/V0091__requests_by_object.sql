-- rolling: index tekil.action_request_object
-- Finds the request that replaced one that was sent back.
create index concurrently action_request_object on tekil.action_request (object_id, kind, created_at)
