-- needs: cases/open_cases
-- Opens the case that a truth about a refund is, if it is one: other money given back, the books refused it, or the
-- opposite of what was booked. Its subject is the payment.
create or replace function tekil.tell_refund_cases(known tekil.refund, proof text, reference text, code text, answer text,
    instance uuid) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    kind text := case
        when code = 'amount_mismatch' then case when known.status = 'Failed' then 'refund_contradicted' else 'refund_mismatch' end
        when code = 'posting_failed' then 'cannot_post'
        when known.status = 'Failed' and proof = 'refunded' then 'refund_contradicted'
        when known.reversed_at is not null and proof <> 'refunded' then null
        when known.status = 'Completed' and proof in ('declined', 'refused') then 'refund_contradicted'
        when known.status = 'Completed' and proof = 'refunded' and reference <> known.provider_reference
            then 'refund_contradicted' end;
begin
    if kind is not null then
        perform tekil.open_cases(array[kind], array[known.operation_id],
            array['refund ' || known.refund_id || ' ' || coalesce(reference, proof)],
            array[jsonb_strip_nulls(jsonb_build_object('refundId', known.refund_id, 'refundStatus', known.status,
                'proof', proof, 'code', code, 'providerReference', reference, 'amountMinor', known.amount_minor,
                'atRiskMinor', known.amount_minor,
                'answer', left(answer, 2000)))], instance);
    end if;
end
$$;
revoke all on function tekil.tell_refund_cases(tekil.refund, text, text, text, text, uuid) from public;
grant execute on function tekil.tell_refund_cases(tekil.refund, text, text, text, text, uuid) to tekil_engine;
