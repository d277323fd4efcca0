-- Notes which of these lines something is still to be concluded from: they are about charges, refunds or chargebacks, and
-- settle nothing that is Completed. What it is, is decided when it is looked at.
create or replace function tekil.note_open_lines(line_ids bigint[]) returns void
    language sql
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set enable_seqscan = off
    set jit = off
as $$
    insert into tekil.settlement_consequence (file_id, line_id, payment_id, state, next_at)
    select l.file_id, l.line_id, l.payment_id, case f.consequences when 'held' then 'held' else 'pending' end, clock_timestamp()
      from unnest(line_ids) with ordinality as i (line_id, place)
      cross join lateral (select * from tekil.settlement_line x where x.line_id = i.line_id offset 0) l
      cross join lateral (select * from tekil.settlement_file x where x.file_id = l.file_id offset 0) f
     where l.is_booked and l.amount_minor <> 0 and l.kind in ('sale', 'capture_reversal', 'refund', 'refund_reversal', 'chargeback',
                                                                'chargeback_reversal', 'void')
       and (select coalesce((select r.status from tekil.refund r where r.refund_id = m.leg_id),
                            (select p.status from tekil.payment p where p.operation_id = m.leg_id))
              from tekil.settlement_match m where m.line_id = l.line_id) is distinct from 'Completed'
     order by i.place
$$;
revoke all on function tekil.note_open_lines(bigint[]) from public;
grant execute on function tekil.note_open_lines(bigint[]) to tekil_engine;
