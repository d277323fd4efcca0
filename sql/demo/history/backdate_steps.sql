-- Moves what each step of the timeline wrote to the moment that it stands for. A deadline moves with the row's earliest
-- timestamp. The messages of these steps count as sent. The timeline starts anew.
do $$
declare
    began timestamptz[] := array(select l.began_at from timeline l order by l.began_at) || clock_timestamp();
    shifts interval[] := array(select l.stands_for - l.began_at from timeline l order by l.began_at);
    target regclass;
    earliest text;
begin
    delete from tekil.outbox_message;
    perform tekil.fold_flow(interval '-1 minute');
    for target, earliest in
        select c.oid, 'least(' || string_agg(format('case when t.%1$I >= %2$L then t.%1$I end', a.attname, began[1]), ', ') || ')'
          from pg_class c join pg_attribute a on a.attrelid = c.oid and a.atttypid = 'timestamptz'::regtype
         where c.relnamespace = 'tekil'::regnamespace and c.relkind = 'r' and c.relname !~ '^metric_|_sample$'
         group by c.oid
    loop
        perform pg_temp.rewrite_times(target,
            format($t$t.%%1$I + coalesce((%1$L::interval[])[width_bucket(case when t.%%1$I < %3$L then t.%%1$I else %4$s end,
                                                                         %2$L::timestamptz[])], '0')$t$,
                shifts, began, began[cardinality(began)], earliest),
            format('where %s < %L', earliest, began[cardinality(began)]));
    end loop;
    delete from timeline;
end
$$
