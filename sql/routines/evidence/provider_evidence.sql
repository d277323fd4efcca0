-- needs: settlement/withdrawals/withdrawal_line
-- Everything that says the provider has this operation, or a step's payment: its own reports, and settlement lines, including those of
-- files that await approval. A JSON array of at most 20 lines plus the reports; null if there is none. A voided sale is none,
-- nor is a refund's line that has a reversal.
create or replace function tekil.provider_evidence(id uuid) returns jsonb
    language plpgsql stable -- keeps its plan between calls, which bulk requests make by the thousand
    set search_path = pg_catalog
    set plan_cache_mode = force_generic_plan
    set enable_seqscan = off
    set jit = off
as $$
begin
    return (
    select jsonb_agg(jsonb_strip_nulls(e.item)
                     order by e.line_id, (e.item ->> 'code') collate "C", (e.item ->> 'providerReference') collate "C")
      from (select 0 as line_id, jsonb_build_object('code', r.code, 'providerReference', r.reference) as item
              from tekil.provider_report r where r.operation_id = id
            union all
            (select l.line_id, jsonb_build_object('fileId', f.file_id, 'file', f.name, 'physicalLine', l.physical_line,
                        'providerReference', l.provider_ref, 'amountMinor', abs(l.amount_minor), 'currency', l.currency,
                        'unapplied', f.consequences = 'held' or exists (select from tekil.settlement_match m where m.line_id = l.line_id))
               from tekil.settlement_line l join tekil.settlement_file f on f.file_id = l.file_id
              where l.payment_id = coalesce((select r.operation_id from tekil.refund r where r.refund_id = id),
                                            (select s.payment_id from tekil.payment_step s where s.operation_id = id), id)
                and case when not exists (select from tekil.refund r where r.refund_id = id) then l.kind = 'sale' and not exists (
                             select from tekil.settlement_line v join tekil.settlement_file h on h.file_id = v.file_id
                              where v.payment_id = l.payment_id and v.kind = 'void' and (h.consequences <> 'held' or h.file_id = l.file_id))
                         else l.refund_id = id and l.kind in ('refund', 'void') and not exists (
                             select from tekil.settlement_line v join tekil.settlement_file h on h.file_id = v.file_id
                              where v.payment_id = l.payment_id and v.kind = 'refund_reversal' and v.amount_minor = -l.amount_minor
                                and coalesce(v.refund_id = id, v.event_at >= l.event_at)
                                and (h.consequences <> 'held' or h.file_id = l.file_id)) end
              order by l.line_id limit 20)
            union all
            (select l.line_id, jsonb_build_object('fileId', f.file_id, 'file', f.name, 'physicalLine', x.physical_line,
                        'providerReference', l.provider_ref, 'amountMinor', l.amount_minor, 'currency', l.currency,
                        'unapplied', f.consequences = 'held' or exists (
                            select from tekil.settlement_consequence c
                             where c.file_id = l.file_id and c.state = 'pending' and c.line_id = l.line_id and x.unread_column is null))
               from tekil.withdrawal_line l join tekil.settlement_line x using (line_id) join tekil.settlement_file f on f.file_id = l.file_id
              where l.withdrawal_id = id and not l.is_return order by l.line_id limit 20)) e);
end
$$;
revoke all on function tekil.provider_evidence(uuid) from public;
grant execute on function tekil.provider_evidence(uuid) to tekil_engine;
