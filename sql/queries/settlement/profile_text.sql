-- The text of one version of a saved profile.
select p.content from tekil.settlement_profile p where p.name = $1 and p.version = $2
