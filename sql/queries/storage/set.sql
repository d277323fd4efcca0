-- Changes the storage settings. See tekil.set_storage.
select tekil.set_storage($1::text, $2::int, $3::interval, $4::interval, $5::interval, $6::interval, $7::text)
