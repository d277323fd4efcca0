-- The times of the planned payments that stay Unknown, oldest first.
select array(select p.at from plan p where p.outcome in ('lost', 'unsent') and p.tag not like 'outage %' order by p.at)::text
