-- needs: settlement/payouts/place_entries
-- Counts the bank entries of a file that takes effect. Rows with the same name and place are one entry, and one of them is counted. An
-- entry that no other statement lists gets the next place of its name. An import that lists the same at this moment is waited for.
-- It runs as the owner: an engine changes no deposits.
create or replace function tekil.count_deposits(line_ids bigint[]) returns void
    language plpgsql security definer
    set search_path = pg_catalog
    set enable_seqscan = off
    set plan_cache_mode = force_custom_plan
    set jit = off
as $$
declare
    member record;
begin
    for member in
        select d.file_id, d.member_no, array_agg(d.line_id) as ids
          from unnest(line_ids) i (line_id)
         cross join lateral (select * from tekil.deposit x where x.line_id = i.line_id offset 0) d
         where d.place = 0 and (select f.consequences from tekil.settlement_file f where f.file_id = d.file_id) <> 'held'
         group by d.file_id, d.member_no order by d.file_id, d.member_no
    loop
        loop
            begin
                perform tekil.place_entries(g.ids, e.ids)
                   from (select d.currency, d.amount_minor, d.came_on, array_agg(d.line_id) as ids
                           from unnest(member.ids) i (line_id)
                          cross join lateral (select * from tekil.deposit x where x.line_id = i.line_id offset 0) d
                          group by 1, 2, 3 order by 1, 2, 3) g
                  cross join lateral (select array_agg(o.line_id) as ids from tekil.deposit o
                                       where o.currency = g.currency and o.amount_minor = g.amount_minor and o.place > 0
                                         and o.came_on between g.came_on - 7 and g.came_on + 7
                                      having bool_or((o.file_id, o.member_no) <> (member.file_id, member.member_no))) e;
                with waiting as materialized (
                    select d.line_id, d.name, row_number() over (partition by d.name order by d.line_id) as nth
                      from unnest(member.ids) i (line_id)
                     cross join lateral (select * from tekil.deposit x where x.line_id = i.line_id offset 0) d
                     where d.place = 0),
                names as materialized (
                    select n.name, (select coalesce(max(o.place), 0) from tekil.deposit o where o.name = n.name) as last
                      from (select distinct w.name from waiting w) n)
                update tekil.deposit d set place = n.last + w.nth, is_counted = d.amount_minor > 0
                  from waiting w join names n on n.name = w.name where d.line_id = w.line_id;
                exit;
            exception when unique_violation then
                -- The other import has ended, and its deposits are seen now, unless it is staged.
                if exists (select from tekil.deposit_all d
                             join tekil.deposit_all o on o.name = d.name and o.is_counted
                             join tekil.settlement_turn t on t.staged_file_id = o.file_id
                            where d.line_id = any (member.ids)) then
                    raise exception 'a statement with the same entries is being imported' using errcode = 'lock_not_available';
                end if;
            end;
        end loop;
    end loop;
end
$$;
revoke all on function tekil.count_deposits(bigint[]) from public;
grant execute on function tekil.count_deposits(bigint[]) to tekil_engine;
