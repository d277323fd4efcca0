-- Gives a provider authorizations and checkouts.
update tekil.provider v set features = '{authorize,checkout}' where v.name = $1 and v.features = '{}'
