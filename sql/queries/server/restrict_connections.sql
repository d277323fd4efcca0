-- See tekil.restrict_connections.
select login, is_admitted from tekil.restrict_connections($1, $2)
