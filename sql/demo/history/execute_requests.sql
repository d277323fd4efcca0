-- Executes the approved requests as the engine $1, and returns their new states.
select tekil.execute_action(t.request_id, t.lease_epoch, $1::uuid) from tekil.take_actions($1::uuid, '10 seconds', 20) t
