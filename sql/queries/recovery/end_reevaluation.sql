-- Applies the result of a re-evaluation. See tekil.end_reevaluation.
select tekil.end_reevaluation($1, $2, $3, $4, $5, $6)
