-- needs: settlement/payouts/entry_likeness
-- Finds which of these new bank entries, all of one amount and day, another statement has listed. Each of those takes the name and the
-- place of that entry, which stays the counted one and is also found by the new entry's text.
create or replace function tekil.place_entries(line_ids bigint[], earlier_ids bigint[]) returns void
    language plpgsql
    set search_path = pg_catalog
    set enable_seqscan = off
    set jit = off
as $$
declare
    earlier tekil.bank_entry[] := array(select e from tekil.bank_entry e where e.line_id = any (earlier_ids));
    own tekil.bank_entry;
    same record;
begin
    for own in select * from tekil.bank_entry e where e.line_id = any (line_ids) order by e.line_id loop
        select e.name, e.place, min(e.line_id) as line_id into same
          from unnest(earlier) e cross join lateral tekil.entry_likeness(own, e) k (likeness)
         group by e.name, e.place having min(k.likeness) >= 0 and max(k.likeness) > 0
         order by max(k.likeness) desc, min(e.line_id) limit 1;
        continue when not found;
        update tekil.deposit d set name = same.name, place = same.place where d.line_id = own.line_id;
        insert into tekil.deposit_word (word, line_id, imported_with)
        select w, same.line_id, (select d.file_id from tekil.deposit d where d.line_id = own.line_id) from unnest(own.words) w
        on conflict do nothing;
        earlier := array(select e from unnest(earlier) e where (e.name, e.place) <> (same.name, same.place));
    end loop;
end
$$;
revoke all on function tekil.place_entries(bigint[], bigint[]) from public;
