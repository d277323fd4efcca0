-- Lets the pending request $1 expire now.
select tekil.move_request($1::uuid, 'expired', 'time')
