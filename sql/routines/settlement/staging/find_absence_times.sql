-- needs: settlement/consequences/absent_charges settlement/consequences/absence_window
-- Checks the next `most` payments of a staged file's period for ones that it lacks, so that the import's last transaction checks only
-- those. Returns their creation times as a list of ranges, or the whole slice if they are many, and the cursor for the next call.
-- There is no row at the end of the period.
create or replace function tekil.find_absence_times(file_id bigint, after_time timestamptz, most int)
    returns table (last_time timestamptz, ranges text)
    language plpgsql stable
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set enable_seqscan = off
    set jit = off
as $$
declare
    period constant tstzrange := tekil.absence_window(file_id);
    start constant timestamptz := coalesce(after_time, lower(period));
    many constant int := most / 20 + 1;
begin
    if (start < upper(period)) is not true then
        return;
    end if;
    last_time := least(upper(period), (select p.created_at from tekil.payment p where p.created_at > start
                                        order by p.created_at offset most - 1 limit 1));
    select case when count(*) = many then tstzrange(start, last_time, '(]')::text
                else string_agg(tstzrange(a.created_at, a.created_at, '[]')::text, ',') end
      into ranges
      from tekil.absent_charges(file_id, tstzmultirange(tstzrange(start, last_time, '(]')), many) a;
    return next;
end
$$;
revoke all on function tekil.find_absence_times from public;
grant execute on function tekil.find_absence_times to tekil_engine;
