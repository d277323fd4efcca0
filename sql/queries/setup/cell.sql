-- The name of this database's cell. No row if it has none.
select name from tekil.cell
