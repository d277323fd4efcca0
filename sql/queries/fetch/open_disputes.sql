-- The references of a provider's open disputes. If there are more than 100, passes take turns by chance.
select d.reference from tekil.dispute d where d.provider_id = $1 and d.status = 'open' and d.reference is not null order by random() limit 100
