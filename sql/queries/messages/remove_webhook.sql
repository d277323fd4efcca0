-- Removes a merchant's webhook. See tekil.remove_webhook.
select tekil.remove_webhook($1, $2)
