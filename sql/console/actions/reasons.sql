-- The reasons that an act of a kind may be asked for with; "something else" last.
select r.code from console.action_reason r where r.kind = :kind and r.is_offered order by r.code = 'other', r.code
