-- Names this database's cell.
insert into tekil.cell (name) values ($1) on conflict (one_row) do update set name = excluded.name
