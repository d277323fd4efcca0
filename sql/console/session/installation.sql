-- The oldest schema that a console may be built for, and the name of this database's cell.
select i.oldest_program, i.cell from console.installation() i
