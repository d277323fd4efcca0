-- The merchant API's withdrawals.

-- name: look_up
-- The current state of a merchant's withdrawal.
select tekil.versioned_json($1, tekil.withdrawal_body($1, $2))
