-- Whether the database has no operator yet, and whether a provider uses the simulated bank.
select not exists (select from tekil.operator), exists (select from tekil.provider v where v.simulated)
