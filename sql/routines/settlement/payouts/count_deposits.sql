-- Counts deposits whose file takes effect: each gets the next place of its name among those of its source, and is counted unless another source
-- has told what has that place. An import that tells the same at this moment is waited for. It runs as the owner: an engine changes no deposits.
create or replace function tekil.count_deposits(line_ids bigint[]) returns void
    language plpgsql security definer
    set search_path = pg_catalog
    set enable_seqscan = off
    set plan_cache_mode = force_custom_plan
    set jit = off
as $$
begin
    loop
        begin
            with waiting as materialized (
                select d.line_id, d.name, d.source, row_number() over (partition by d.name, d.source order by d.line_id) as nth
                  from unnest(line_ids) i (line_id)
                 cross join lateral (select * from tekil.deposit x where x.line_id = i.line_id offset 0) d
                 where d.place = 0 and (select f.consequences from tekil.settlement_file f where f.file_id = d.file_id) <> 'held'),
            names as materialized (
                select n.name, n.source, (select coalesce(max(o.place), 0) from tekil.deposit o where o.name = n.name and o.source = n.source) as last
                  from (select distinct w.name, w.source from waiting w) n),
            placed as materialized (
                select w.line_id, w.name, n.last + w.nth as place from waiting w join names n on n.name = w.name and n.source = w.source)
            update tekil.deposit d
               set place = p.place,
                   is_counted = (select o.line_id from tekil.deposit o where o.name = p.name and o.place = p.place and o.is_counted) is null
              from placed p where d.line_id = p.line_id;
            return;
        exception when unique_violation then
            null; -- that import has ended: its deposits are seen now
        end;
    end loop;
end
$$;
revoke all on function tekil.count_deposits(bigint[]) from public;
grant execute on function tekil.count_deposits(bigint[]) to tekil_engine;
