-- The held files whose lines have settled what these lines are about.
create or replace function tekil.held_beside(line_ids bigint[]) returns bigint[]
    language sql stable
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set enable_seqscan = off
    set jit = off
as $$
    select array(
        select distinct h.file_id
          from unnest(line_ids) i (line_id)
          cross join lateral (select * from tekil.settlement_line x where x.line_id = i.line_id offset 0) l
          cross join lateral (select * from tekil.settlement_match x where x.leg_id = coalesce(l.refund_id, l.payment_id) offset 0) m
          cross join lateral (select * from tekil.settlement_line x where x.line_id = m.line_id offset 0) h
          join tekil.settlement_file f on f.file_id = h.file_id and f.consequences = 'held' and f.state = 'imported'
         where h.file_id <> l.file_id)
$$;
revoke all on function tekil.held_beside(bigint[]) from public;
grant execute on function tekil.held_beside(bigint[]) to tekil_engine;
