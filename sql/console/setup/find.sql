-- The merchants and providers whose name begins with a text, the shortest first.
select p.noun, p.name from console.party p
 where p.name collate "C" ilike :prefix order by length(p.name), p.name, p.noun limit 5
