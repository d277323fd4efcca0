-- needs: clearing/lines/line_legs clearing/payouts/clear_payout
-- Posts the lines and payouts that replace a voided file's, so that they are part of the previewed effect. Otherwise
-- tekil.clear_settlements would post them afterwards. `file_ids` are the files whose payouts were noted again.
create or replace function tekil.clear_after_void(line_ids bigint[], payout_ids uuid[], file_ids bigint[], posted_by text) returns void
    language plpgsql
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set jit = off
as $$
declare
    batch record;
    due tekil.clearing_payout;
begin
    -- With an inherited token payment, a file's own fees and adjustments may be posted for the first time.
    line_ids := line_ids || array(
        select l.line_id from tekil.settlement_line l
         where l.file_id = any (file_ids) and l.kind in ('fee', 'tax', 'payout', 'adjustment', 'reserve', 'conversion')
           and not exists (select from tekil.clearing_line c where c.line_id = l.line_id));
    for batch in
        select f as file, f.provider_id, g.ids
          from (select l.file_id, array_agg(l.line_id order by l.line_id) as ids
                  from tekil.settlement_line l where l.line_id = any (line_ids) group by l.file_id) g
          join tekil.settlement_file f using (file_id)
         where f.kind <> 'statement' and f.consequences <> 'held' order by f.file_id
    loop
        perform tekil.post_settlement(batch.provider_id, tekil.line_legs(batch.file, batch.ids, false), posted_by);
    end loop;
    for due in
        select c.* from tekil.clearing_payout c join tekil.payout p using (payout_id)
         where c.is_due and (p.payout_id = any (payout_ids) or p.file_id = any (file_ids) or c.merchant_id is not null)
         order by p.pays_on, p.payout_id for no key update of c
    loop
        perform tekil.clear_payout(due, posted_by);
    end loop;
end
$$;
revoke all on function tekil.clear_after_void from public;
