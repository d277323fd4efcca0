-- Matches imported lines by aliases that became known later. See tekil.match_late_aliases.
select tekil.match_late_aliases(50)
