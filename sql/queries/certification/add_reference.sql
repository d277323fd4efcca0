-- Marks an operation id or a provider reference as that of a test operation.
insert into tekil.certification_reference (provider_id, reference) values ($1, $2) on conflict do nothing
