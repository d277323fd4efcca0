-- Drops the oldest day partition if none of its keys can be claimed or replayed any more. Returns whether it did.
-- Records that are open, have an open case or have not expired move to the default partition.
create or replace function tekil.drop_key_day() returns boolean
    language plpgsql
    set search_path = pg_catalog
    set timezone = 'UTC'
as $$
declare
    name text;
    day_end timestamptz;
begin
    select c.relname, to_date(right(c.relname, 8), 'YYYYMMDD') + interval '1 day' into name, day_end
      from pg_inherits i join pg_class c on c.oid = i.inhrelid
     where i.inhparent = 'tekil.idempotency_record'::text::regclass and c.relname ~ '_[0-9]{8}$' order by c.relname limit 1;
    if (day_end + (select s.key_window from tekil.storage s) + (select coalesce(max(m.key_retention), '0') from tekil.merchant m)
            < now()) is not true then
        return false;
    end if;
    execute format('alter table tekil.idempotency_record detach partition tekil.%I', name);
    execute format($sql$
        insert into tekil.idempotency_record
        select r.* from tekil.%1$I r where r.status in ('Processing', 'Unknown')
        union
        select r.* from tekil.%1$I r where r.status in ('Completed', 'Failed') and r.expires_at >= now() and r.shrunk_at is null
        union
        select r.* from tekil.reconciliation_case c join tekil.%1$I r on r.operation_id = c.operation_id where c.state = 'open'
        $sql$, name);
    execute format('drop table tekil.%I', name);
    update tekil.storage s set keys_dropped_before = greatest(s.keys_dropped_before, day_end);
    return true;
end
$$;
revoke all on function tekil.drop_key_day() from public;
