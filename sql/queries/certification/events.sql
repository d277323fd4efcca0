-- The signed events that engines have stored about these operations.
select e.body from tekil.provider_event e where e.provider_id = $1 and e.subject_id = any ($2::uuid[]) order by e.event_id
