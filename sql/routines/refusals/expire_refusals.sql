-- Deletes a bounded batch of expired refusal counts, and of refused requests older than seven days.
create or replace function tekil.expire_refusals(moment timestamptz) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    resolution tekil.metric_resolution;
begin
    for resolution in select * from tekil.metric_resolution loop
        delete from tekil.refusal_sample s
         where s.ctid = any (array(select o.ctid from tekil.refusal_sample o
                                    where o.step_seconds = resolution.step_seconds and o.at < moment - resolution.retention limit 5000));
    end loop;
    delete from tekil.refused_request r
     where r.ctid = any (array(select o.ctid from tekil.refused_request o where o.at < moment - interval '7 days' limit 5000));
end
$$;
revoke all on function tekil.expire_refusals(timestamptz) from public;
