-- needs: settlement/matching/name_by_match settlement/matching/find_by_reference settlement/matching/find_refunds settlement/matching/pair_refunds disputes/name_dispute_lines
-- Says of lines that no key names which payment or refund they are about, by the provider's or the acquirer's references: a
-- payment of the lines' days first, then any.
create or replace function tekil.name_by_reference(provider_id bigint, line_ids bigint[]) returns void
    language plpgsql
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set enable_seqscan = off
    set jit = off
as $$
declare
    provider constant bigint := name_by_reference.provider_id;
    nameless bigint[] := line_ids;
    day_from timestamptz;
    day_to timestamptz;
    has_refunds boolean;
begin
    select min(l.event_at) - interval '1 day', max(l.event_at) + interval '1 day', bool_or(l.kind in ('refund', 'refund_reversal', 'void'))
      into day_from, day_to, has_refunds
      from tekil.settlement_line l where l.line_id = any (line_ids);
    for pass in 1 .. 2 loop
        update tekil.settlement_line l set payment_id = f.operation_id, named_by = f.named_by
          from tekil.find_by_reference(provider, nameless, case pass when 1 then day_from end, day_to) f
         where l.line_id = f.line_id;
        nameless := array(select l.line_id from tekil.settlement_line l where l.line_id = any (nameless) and l.payment_id is null);
        exit when cardinality(nameless) = 0;
    end loop;
    if cardinality(nameless) > 0 then
        perform tekil.name_dispute_lines(provider, nameless);
        perform tekil.name_by_match(provider, nameless);
    end if;
    if has_refunds then
        update tekil.settlement_line l set refund_id = f.refund_id, payment_id = f.operation_id, named_by = 'modification'
          from tekil.find_refunds(provider, line_ids) f where l.line_id = f.line_id;
        perform tekil.pair_refunds(line_ids);
    end if;
end
$$;
revoke all on function tekil.name_by_reference(bigint, bigint[]) from public;
grant execute on function tekil.name_by_reference(bigint, bigint[]) to tekil_engine;
