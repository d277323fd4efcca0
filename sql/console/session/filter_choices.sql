-- The merchants, providers and currencies that filters offer.
select c.field, c.name from console.filter_choice c order by c.field, c.name
