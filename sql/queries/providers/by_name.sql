-- A provider's number and kind.
select v.provider_id, v.kind from tekil.provider v where v.name = $1
