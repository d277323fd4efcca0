-- Gives a provider checkouts, manual capture and the secret $2 for its events. Returns its name.
with secret as (insert into tekil.provider_secret (provider_id, events_secret, set_at) values ($1, convert_to($2, 'UTF8'), now()))
update tekil.provider set features = '{authorize,checkout}' where provider_id = $1 returning name
