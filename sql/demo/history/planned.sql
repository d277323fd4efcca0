-- How many payments are planned.
select count(*) from plan
