-- The current state of a merchant's withdrawal.
select tekil.withdrawal_body($1, $2)
