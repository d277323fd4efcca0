-- needs: settlement/consequences/settlement_verdict recovery/end_unknown_payment operations/end_unknown
-- Ends one refund that a settlement line proves, or one payment whose absence is proved. Returns what became of it: the
-- verdict, or wait where something may still be under way or the books refuse it.
create or replace function tekil.end_by_evidence(told tekil.settlement_verdict) returns text
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    source constant text := 'settlement file ' || told.file_id;
    outcome text;
begin
    outcome := case told.verdict
        when 'refunded' then tekil.end_unknown('refund', told.refund_id, 'refunded', 'settlement', source, clock_timestamp())
        when 'not_charged' then tekil.end_unknown_payment(told.payment_id, 'not_charged', null, 'settlement', source, clock_timestamp()) end;
    return case outcome when 'done' then told.verdict else 'wait' end;
exception when data_exception or integrity_constraint_violation or raise_exception then
    return 'wait';
end
$$;
revoke all on function tekil.end_by_evidence(tekil.settlement_verdict) from public;
grant execute on function tekil.end_by_evidence(tekil.settlement_verdict) to tekil_engine;
