-- Claims a database-wide task for the period that contains the moment. Returns the period of its previous run, or null if
-- another engine has run it. A run far in the future means that the clock was set back, and does not block the task.
create or replace function tekil.claim_metric_task(name text, moment timestamptz) returns timestamptz
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    previous timestamptz;
begin
    select t.ran_at into previous from tekil.metric_task t
     where t.task = name and t.ran_at not between date_bin(t.period, moment, 'epoch') and moment + interval '10 seconds'
       for no key update skip locked;
    if found then
        update tekil.metric_task t set ran_at = date_bin(t.period, moment, 'epoch') where t.task = name;
    end if;
    return previous;
end
$$;
revoke all on function tekil.claim_metric_task(text, timestamptz) from public;
