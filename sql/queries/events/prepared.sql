-- The payment whose prepared charge has this id at the provider.
select c.operation_id from tekil.prepared_charge c where c.provider_id = $1 and c.reference = $2
