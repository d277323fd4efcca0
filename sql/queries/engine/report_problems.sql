-- Replaces the problems of the engine $1. One with another cause counts as new, which cancels its acknowledgement.
with solved as (delete from tekil.engine_problem p where p.instance_id = $1 and p.kind <> all ($2::text[]))
insert into tekil.engine_problem as p (instance_id, kind, cause, priority)
select $1, i.* from unnest($2::text[], $3::text[], $4::int[]) i
    on conflict (instance_id, kind) do update set cause = excluded.cause, priority = excluded.priority, since = excluded.since
 where p.cause <> excluded.cause
