-- Records the texts that the views and functions are built from.
with removed as (delete from tekil.routine_source where name <> all ($1::text[]))
insert into tekil.routine_source select * from unnest($1::text[], $2::text[])
on conflict (name) do update set checksum = excluded.checksum
