-- The names of the integrity checks.
select c.name from console.integrity_check c order by c.name
