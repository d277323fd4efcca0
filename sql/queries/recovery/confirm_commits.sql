-- See tekil.confirm_commits.
select tekil.confirm_commits($1, $2)
