-- Erases up to $1 provider bodies of each kind. See tekil.purge_bodies.
select tekil.purge_bodies($1::int)
