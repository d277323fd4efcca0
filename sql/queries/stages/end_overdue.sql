-- See tekil.end_overdue_stages.
select tekil.end_overdue_stages($1::int, $2::uuid)
