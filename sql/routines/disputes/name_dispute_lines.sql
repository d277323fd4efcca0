-- Gives their payment to the chargeback lines of a provider that name only a reported dispute.
create or replace function tekil.name_dispute_lines(provider bigint, line_ids bigint[]) returns void
    language sql
    set search_path = pg_catalog
    set jit = off
as $$
    update tekil.settlement_line l set payment_id = r.operation_id, named_by = 'provider'
      from tekil.dispute_report r
     where l.line_id = any (line_ids) and l.payment_id is null and l.kind in ('chargeback', 'chargeback_reversal')
       and r.provider_id = provider and r.source = 'event' and r.reference in (l.other_refs ->> 'dispute', l.provider_ref, l.original_ref)
$$;
revoke all on function tekil.name_dispute_lines(bigint, bigint[]) from public;
grant execute on function tekil.name_dispute_lines(bigint, bigint[]) to tekil_engine;
