-- The first 20 problems that one integrity check finds, and how many there are.
select v.subject, v.problem, count(*) over () from console.verify(:name::text) v limit 20
