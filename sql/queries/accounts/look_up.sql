-- An account that is granted to this merchant, as JSON; null for any other.
select tekil.account_json($1, $2)
