-- Every payment, for a search by key or key prefix: it names all generations, which lead the index of keys.
create or replace view tekil.payment_by_key as
select p.* from tekil.payment p
 where p.key_generation = any (array(
           select generate_series(0, (select x.key_generation from tekil.payment x order by x.key_generation desc limit 1))::smallint));
grant select on tekil.payment_by_key to tekil_engine;
