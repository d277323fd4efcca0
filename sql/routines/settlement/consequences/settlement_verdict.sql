-- What a consequence comes to as things stand now (tekil.judge_lines, tekil.judge_absences). Verdicts that end something:
-- charged, refunded, not_charged, withdrawn, returned; settled: nothing is left to do; wait: not yet;
-- every other one is a kind of case.
do $$
begin
    if to_regtype('tekil.settlement_verdict') is null then
        create type tekil.settlement_verdict as (consequence_id bigint, file_id bigint, line_id bigint, payment_id uuid,
            refund_id uuid, verdict text, subject uuid, truth text, reference text, amount_minor bigint, currency text, facts jsonb);
    end if;
end
$$;
