-- Gives the merchants of a provider the webhook endpoint $2.
select tekil.set_webhook(m.name, $2, true, sha256(uuid_send(gen_random_uuid())), '0', null) from tekil.merchant m where m.default_provider_id = $1
