-- The oldest schema that a console may be built for, the name of this database's cell, and its business time zone.
select i.oldest_program, i.cell, console.business_zone() from console.installation() i
