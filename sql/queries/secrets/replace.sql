-- Replaces a secret or a card token by its newly encrypted form. See tekil.replace_secret.
select tekil.replace_secret($1::uuid, $2::bytea, $3::bytea)
