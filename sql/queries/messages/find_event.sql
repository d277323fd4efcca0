-- The position of the merchant's event with this id.
select tekil.find_event($1, $2), true
