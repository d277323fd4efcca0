-- An account that this merchant may use, as JSON; null for any other.
select tekil.account_json($1, $2)
