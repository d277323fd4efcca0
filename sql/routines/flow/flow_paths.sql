-- The paths of tekil.flow_item that a box or figure of the Overview stands for. 'counted' is all that the rollup has.
create or replace function tekil.flow_paths(node text) returns text[]
    language sql immutable parallel safe
    set search_path = pg_catalog
as $$
    select case node when 'completed' then g.completed when 'failed' then g.failed when 'duplicates' then g.duplicates
                     when 'operations' then g.open || g.completed || g.failed
                     when 'requests' then g.open || g.completed || g.failed || g.duplicates
                     when 'counted' then g.open || g.completed || g.failed || g.duplicates || '{takeover}'
                     else array[node] end
      from (select '{processing,held,unknown}'::text[], '{completed,held_completed,unknown_completed}'::text[],
                   '{failed,held_failed,unknown_failed}'::text[], '{replay,in_progress,invoice_paid,mismatch}'::text[])
           g (open, completed, failed, duplicates)
$$;
revoke all on function tekil.flow_paths from public;
