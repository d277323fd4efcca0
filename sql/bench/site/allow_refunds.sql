-- Lets the merchants of a provider refund.
update tekil.merchant set refunds_allowed = true where default_provider_id = $1
