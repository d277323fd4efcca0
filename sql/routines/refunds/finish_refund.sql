-- needs: refunds/decide_refund refunds/change_refund refunds/tell_refund_cases refunds/report_late_refund evidence/keep_reports evidence/report_contradictions
-- Ends a refund's attempt and, where the answer proves it, the refund. Proofs: refunded | declined | refused (a definite
-- refusal) | unknown | not_sent (tried again later) | expired (no byte was ever sent and the send deadline has passed) |
-- not_found (the provider was asked) | left (an Unknown one for which an engine can do nothing: given back for a day).
-- The provider's own word that it refunded or declined counts whoever holds the lease; everything else is fenced by it.
-- What contradicts an end changes nothing and is a case. Outcomes: done | lost. Unknown gives the lease back.
-- Locks: record, payment, refund, reservation, accounts.
create or replace function tekil.finish_refund(refund_id uuid, lease_epoch bigint, attempt int, proof text, reference text,
    code text, http_status int, answer text, instance uuid, asked boolean, sent_after_us bigint default null,
    sent_late boolean default false)
    returns table (outcome text, status text)
    language plpgsql
    set search_path = pg_catalog
as $$
#variable_conflict use_column
declare
    held tekil.refund;
    becomes text;
    moment timestamptz;
begin
    perform from tekil.idempotency_record r where r.operation_id = finish_refund.refund_id for no key update;
    perform from tekil.payment p
     where p.operation_id = (select r.operation_id from tekil.refund r where r.refund_id = finish_refund.refund_id)
       for no key update;
    select * into held from tekil.refund r where r.refund_id = finish_refund.refund_id for no key update;
    if not found then -- lost commits; tekil.rewrite_refund brings it back
        return query select 'lost', null;
        return;
    end if;
    moment := clock_timestamp();
    perform tekil.report_late_refund(held, finish_refund.attempt, sent_after_us, sent_late, instance);
    perform tekil.keep_reports(array[held.refund_id], array[finish_refund.code], array[finish_refund.reference])
      where proof = 'unknown';
    -- A refusal that comes after a takeover.
    insert into tekil.reevaluation (operation_id)
    select a.refund_id from tekil.refund_attempt a
     where held.lease_epoch <> finish_refund.lease_epoch and proof in ('not_sent', 'refused') and finish_refund.http_status is not null
       and a.refund_id = held.refund_id and a.attempt = finish_refund.attempt and (a.state = 'open' or a.why = 'sender_lost')
    on conflict do nothing;
    update tekil.refund_attempt a
       set state = case when proof in ('not_sent', 'expired') then 'not_sent'
                        when finish_refund.http_status is null then 'no_answer' else 'answered' end,
           http_status = finish_refund.http_status, answer_body = left(tekil.mask_payment_method(finish_refund.answer), 65536),
           why = finish_refund.code, ended_at = moment
     where a.refund_id = held.refund_id and a.attempt = finish_refund.attempt
       and (a.state = 'open' or a.state = 'no_answer' and finish_refund.http_status is not null and (proof <> 'not_sent' or a.why = 'sender_lost'));

    if held.completed_at is not null
       or held.lease_epoch <> finish_refund.lease_epoch and proof not in ('refunded', 'declined') then
        perform tekil.tell_refund_cases(held, proof, finish_refund.reference, finish_refund.code, finish_refund.answer,
                    instance);
        return query select 'lost', held.status;
        return;
    end if;
    becomes := coalesce(tekil.decide_refund(held, proof, finish_refund.code, moment), held.status);
    perform tekil.tell_refund_cases(held, proof, finish_refund.reference, finish_refund.code, finish_refund.answer, instance);
    perform tekil.change_refund(held, becomes, proof, finish_refund.reference, finish_refund.code,
                jsonb_strip_nulls(jsonb_build_object('step', case when asked then 'inquiry' else 'answer' end,
                    'proof', proof, 'code', finish_refund.code, 'attempt', finish_refund.attempt,
                    'httpStatus', finish_refund.http_status, 'providerReference', finish_refund.reference)),
                'engine ' || instance, instance, moment);
    if proof = 'not_found' then
        perform tekil.report_contradictions(array[held.refund_id], instance);
    end if;
    return query select 'done', becomes;
end
$$;
revoke all on function tekil.finish_refund(uuid, bigint, int, text, text, text, int, text, uuid, boolean, bigint, boolean) from public;
grant execute on function tekil.finish_refund(uuid, bigint, int, text, text, text, int, text, uuid, boolean, bigint, boolean) to tekil_engine;
