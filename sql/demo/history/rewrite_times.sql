-- Rewrites the timestamps of one table, which is aliased t. In new_time, %1$I stands for each of its timestamp columns.
-- The append-only guard is lifted inside this transaction only.
create function pg_temp.rewrite_times(target regclass, new_time text, rest text) returns void
    language plpgsql
as $$
declare
    columns text[] := array(select a.attname::text from pg_attribute a
                             where a.attrelid = target and a.atttypid = 'timestamptz'::regtype and a.attgenerated = '' and not a.attisdropped);
    guards text[] := array(select g.tgname::text from pg_trigger g where g.tgrelid = target and g.tgfoid = 'tekil.refuse_change'::regproc);
    guard text;
begin
    if cardinality(columns) = 0 or pg_relation_size(target) = 0 then
        return;
    end if;
    foreach guard in array guards loop
        execute format('alter table %s disable trigger %I', target, guard);
    end loop;
    execute format('update only %s t set %s %s', target,
        (select string_agg(format('%I = ', c) || format(new_time, c), ', ') from unnest(columns) c),
        rest);
    foreach guard in array guards loop
        execute format('alter table %s enable trigger %I', target, guard);
    end loop;
end
$$
