-- Ends those of these consequences whose line has just settled a Completed payment or refund, because nothing follows from it.
create or replace function tekil.end_settled_lines(consequence_ids bigint[]) returns void
    language plpgsql
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set enable_seqscan = off
    set jit = off
as $$
begin
    update tekil.settlement_consequence c set state = 'done', outcome = 'settled', ended_at = clock_timestamp()
     where c.consequence_id = any (consequence_ids) and not c.is_corrected and c.line_id is not null
       and (select coalesce((select r.status from tekil.refund r where r.refund_id = m.leg_id),
                            (select p.status from tekil.payment p where p.operation_id = m.leg_id))
              from tekil.settlement_match m where m.line_id = c.line_id) = 'Completed';
end
$$;
revoke all on function tekil.end_settled_lines from public;
grant execute on function tekil.end_settled_lines to tekil_engine;
