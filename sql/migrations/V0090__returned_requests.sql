-- rolling: index tekil.action_request_returned
-- Finds the requests that were sent back.
create index concurrently action_request_returned on tekil.action_request (requested_by) where state = 'sent_back'
