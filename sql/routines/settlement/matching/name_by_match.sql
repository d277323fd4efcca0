-- Says of lines that name no payment which one they are about, by another line that has one: what speaks of a charge that people have
-- matched is about that payment, and what names only a dispute is about its chargeback's. References come again after a while.
create or replace function tekil.name_by_match(provider_id bigint, line_ids bigint[]) returns void
    language sql
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set enable_seqscan = off
    set jit = off
as $$
    update tekil.settlement_line l set payment_id = m.payment_id, named_by = 'hand'
      from tekil.settlement_match m join tekil.settlement_line s on s.line_id = m.line_id
     where l.line_id = any (line_ids) and l.payment_id is null and m.rule = 'by_hand'
       and s.provider_id = name_by_match.provider_id and s.kind = 'sale' and s.currency = l.currency
       and s.provider_ref in (l.provider_ref, l.original_ref)
       and (l.kind <> 'sale' or l.amount_minor = s.amount_minor and l.event_at between s.event_at - interval '7 days' and s.event_at + interval '7 days');
    update tekil.settlement_line l set payment_id = b.payment_id, named_by = case b.named_by when 'hand' then 'hand' else 'provider' end
      from tekil.settlement_line b
     where l.line_id = any (line_ids) and l.payment_id is null and l.kind = 'chargeback_reversal'
       and b.provider_id = name_by_match.provider_id and b.kind = 'chargeback' and b.payment_id is not null and b.line_id < l.line_id
       and (b.provider_ref in (l.provider_ref, l.original_ref) or b.original_ref = l.original_ref);
$$;
revoke all on function tekil.name_by_match(bigint, bigint[]) from public;
grant execute on function tekil.name_by_match(bigint, bigint[]) to tekil_engine;
