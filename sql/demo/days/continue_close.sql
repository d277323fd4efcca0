-- Executes the next step of an approved close as the engine $1, without the usual pause. Returns the request's state.
select tekil.execute_action(r.request_id, r.lease_epoch, $1::uuid) from tekil.action_request r where r.kind = 'close_day' and r.state = 'approved'
