-- What plpgsql_check finds in the routines, one finding to a line.
select coalesce(string_agg(format('%s, line %s: %s', p.oid::regproc, c.lineno, c.message), E'\n'), '')
  from pg_proc p
  join pg_language l on l.oid = p.prolang and l.lanname = 'plpgsql'
  left join lateral (select * from pg_trigger x where x.tgfoid = p.oid order by x.tgname limit 1) t on true
 cross join lateral plpgsql_check_function_tb(p.oid, coalesce(t.tgrelid, 0), fatal_errors => false,
                        extra_warnings => false, oldtable => t.tgoldtable, newtable => t.tgnewtable) c
 where p.pronamespace in ('tekil'::regnamespace, 'console'::regnamespace)
   and (p.prorettype <> 'trigger'::regtype or t.oid is not null)
   -- An assignment of a literal, such as '{}'.
   and c.message <> 'target type is different type than source type'
   and c.message not like '%result of dynamic SQL'
   -- These use tables or records that only exist when they run, or serve triggers with different columns.
   and p.proname not in ('day_export_json', 'period_export', 'rebuild_records', 'add_key_days', 'index_metadata',
                         'count_outbox_backlog', 'check_parties')
   -- It leaves the last columns of its result null.
   and p.proname <> 'withdrawal_clearing_items'
