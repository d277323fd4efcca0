-- The providers that an engine can call only if it can decrypt their credentials.
select distinct c.provider_id from tekil.provider_credential c
