-- Gives a provider the checkout feature.
update tekil.provider set features = '{checkout}' where provider_id = $1
