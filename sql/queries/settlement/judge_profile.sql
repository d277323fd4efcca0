-- Says whether a version of a profile can be used: its title, or what is wrong with it.
update tekil.settlement_profile p
   set title = $3, problem = $4, reason = $5::jsonb, state = case when $4::text is null then 'usable' else 'refused' end
 where p.name = $1 and p.version = $2 and p.state = 'unchecked'
