-- Values to encrypt with the first key of $1. See tekil.outdated_secrets.
select s.operation_id, s.value from tekil.outdated_secrets($1::text[], $2::int) s
