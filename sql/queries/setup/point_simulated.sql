-- Points the simulated providers at the bank that now runs for them.
update tekil.provider v set base_url = $1 where v.simulated
