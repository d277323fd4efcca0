-- Adds up the next lines of a staged file. See tekil.sum_slice.
select tekil.sum_slice($1, $2::bigint::int)
