-- Lets a test database be returned to its present rows. See database_reuse.h.
create schema reuse;
create sequence reuse.schema_changes;

create function reuse.note_change() returns event_trigger language plpgsql security definer as $$
begin
    perform nextval('reuse.schema_changes');
end $$;

create view reuse.tables as
select c.oid::regclass as name, c.relname, c.reltuples, pg_relation_size(c.oid) as bytes
  from pg_class c where c.relnamespace = 'tekil'::regnamespace and c.relkind = 'r';

create table reuse.statistics as select name, reltuples, bytes from reuse.tables;

-- The statements are written out, so that the session that resets keeps their plans. It runs without triggers.
do $outer$
declare
    steps text := '';
    item record;
    columns text;
begin
    for item in select * from reuse.tables loop
        if item.bytes = 0 then
            steps := steps || format('if %s = any (used) then delete from %s; end if;', item.name::oid, item.name);
            continue;
        end if;
        select string_agg(quote_ident(attname), ',') into columns
          from pg_attribute where attrelid = item.name and attnum > 0 and not attisdropped and attgenerated = '';
        execute format('create table reuse.%I as table %s', item.relname, item.name);
        steps := steps || format(
            'if array(select t::text from %1$s t) <> array(select t::text from reuse.%2$I t) then '
            'delete from %1$s; insert into %1$s (%3$s) overriding system value select %3$s from reuse.%2$I; end if;',
            item.name, item.relname, columns);
    end loop;
    for item in select oid::regclass as name from pg_class where relnamespace = 'tekil'::regnamespace and relkind = 'S' loop
        execute format($$select format('perform setval(%%L, %%s, %%L);', %L, last_value, is_called) from %1$s$$, item.name) into columns;
        steps := steps || columns;
    end loop;
    execute format('create function reuse.restore_rows(used oid[]) returns void language plpgsql as %L', 'begin ' || steps || ' end');
end $outer$;

-- False if the test changed more than rows, or so many rows that their remains would slow the next test.
create function reuse.reset() returns boolean language plpgsql as $$
declare
    used oid[];
    is_small boolean;
begin
    if (select is_called from reuse.schema_changes) or exists (
        select from pg_database d
         where d.datname = current_database()
           and (d.datacl is not null or d.datconnlimit <> -1
                or array(select unnest(s.setconfig) from pg_db_role_setting s where s.setdatabase in (0, d.oid))
                   <> '{plan_cache_mode=force_generic_plan}')) then
        return false;
    end if;
    select array_agg(t.name::oid) filter (where t.bytes > 0), bool_and(t.bytes <= s.bytes + 40 * 8192 and t.reltuples = s.reltuples)
      into used, is_small from reuse.tables t join reuse.statistics s using (name);
    if is_small then
        perform reuse.restore_rows(used);
        perform pg_stat_force_next_flush(); -- else its reads are counted at some moment of a later test
    end if;
    return is_small;
end $$;

create event trigger note_change on ddl_command_start execute function reuse.note_change();
alter event trigger note_change enable always;
