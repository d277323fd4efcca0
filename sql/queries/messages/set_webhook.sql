-- Sets a merchant's webhook URL, secret or both. See tekil.set_webhook.
select tekil.set_webhook($1, $2, $3::boolean, $4::bytea, $5::interval, $6)
