-- How many items wait.
select count(*) from console.inbox
