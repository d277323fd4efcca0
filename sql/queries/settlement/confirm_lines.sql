-- Makes these lines ($2) of a file ($1) evidence. See tekil.confirm_lines.
select tekil.confirm_lines($1, $2::bigint[])
