-- needs: cases/open_subject_cases operations/finish_row operations/operation operations/outcome_name payments/utc_text secrets/mask_payment_method
-- Opens the cases that these outcomes call for, after they were posted or found lost. The other arrays are indexed by arrival.
-- A send was late if its first byte left at or after send_before, or after another engine took the operation over.
-- A case belongs to the payment, so one about another kind of operation names that operation in its kind and its facts.
-- A withdrawal has no payment, and is itself the subject.
create or replace function tekil.open_outcome_cases(reported tekil.finish_row[], answers text[], sent_after_us bigint[],
    sent_late boolean[], instance uuid) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    kinds text[];
    payments uuid[];
    subjects uuid[];
    truths text[];
    facts_ jsonb[];
begin
    with input as (
        select r.operation_id, r.attempt, r.outcome, r.reference, r.code, r.http_status, r.asked, r.arrival, r.was is null as is_lost,
               case when p.status is null then o.kind else 'payment' end as kind, o.payment_id, o.merchant_id, o.idempotency_key,
               coalesce(p.status, o.status) as status, o.amount_minor, coalesce(p.provider_reference, o.provider_reference) as provider_reference,
               o.provider_id, o.currency, o.is_reversed, tekil.outcome_name(o.kind, r.outcome) as outcome_name,
               a.started_at, a.send_before, a.started_at + sent_after_us[r.arrival] * interval '1 microsecond' as sent_at
          from unnest(reported) r
         cross join lateral (select * from tekil.operation x where x.operation_id = r.operation_id limit 1) o
          -- A report about a staged payment's first step is about the whole payment.
          left join lateral (select * from tekil.payment x where x.operation_id = r.operation_id limit 1) p on true
          left join tekil.provider_attempt a on a.operation_id = r.operation_id and a.attempt = r.attempt),
    findings as (
        select i.*, f.finding, f.truth from input i cross join lateral (values
                   ('late_send', 'attempt ' || i.attempt, sent_late[i.arrival] or exists (
                        select from tekil.key_event k
                         where k.merchant_id = i.merchant_id and k.idempotency_key = i.idempotency_key and k.kind = 'takeover'
                           and k.operation_id = i.operation_id and k.at between i.started_at and i.sent_at)),
                   ('late_capture', i.reference, i.is_lost and i.status = 'Failed'
                        and (i.outcome = 'captured' and not i.is_reversed or i.code = 'amount_mismatch')),
                   ('amount_mismatch', i.reference, i.code = 'amount_mismatch' and i.status <> 'Failed'),
                   ('late_decline', case i.kind when 'payment' then i.outcome else i.reference end,
                    i.is_lost and i.status = 'Completed' and i.outcome in ('declined', 'refused') and not i.is_reversed),
                   ('duplicate_charge', i.reference, i.is_lost and i.status = 'Completed' and i.outcome = 'captured'
                        and i.reference <> i.provider_reference and i.code is distinct from 'amount_mismatch'),
                   ('cannot_post', i.reference, i.outcome = 'unknown' and i.code = 'posting_failed' and not i.is_lost))
               as f (finding, truth, holds)
         where f.holds)
    select array_agg(case when f.kind = 'payment' or f.finding in ('late_send', 'cannot_post') then f.finding
                          when f.finding = 'amount_mismatch' then f.kind || '_mismatch' else f.kind || '_contradicted' end),
           array_agg(f.payment_id), array_agg(coalesce(f.payment_id, f.operation_id)),
           array_agg(case f.kind when 'payment' then coalesce(f.truth, '')
                                 else concat_ws(' ', f.kind, f.operation_id, coalesce(f.truth, f.outcome_name)) end),
           array_agg(jsonb_strip_nulls(jsonb_build_object('attempt', f.attempt, 'proof', f.outcome_name, 'code', f.code,
               'httpStatus', f.http_status, 'providerReference', f.reference, 'answer', left(tekil.mask_payment_method(answers[f.arrival]), 2000),
               'asked', nullif(f.asked, false),
               'sendBefore', case when f.finding = 'late_send' then tekil.utc_text(f.send_before) end,
               'sentAt', case when f.finding = 'late_send' then tekil.utc_text(f.sent_at) end))
               || case f.kind when 'payment' then '{}' else jsonb_build_object(f.kind || 'Id', f.operation_id, f.kind || 'Status', f.status,
                      'amountMinor', f.amount_minor, 'atRiskMinor', f.amount_minor) end
               || case when f.payment_id is null then jsonb_build_object('providerId', f.provider_id, 'currency', f.currency) else '{}' end)
      into kinds, payments, subjects, truths, facts_
      from findings f;
    if kinds is not null then
        perform tekil.open_subject_cases(kinds, payments, subjects, null, truths, facts_, instance);
    end if;
end
$$;
revoke all on function tekil.open_outcome_cases from public;
grant execute on function tekil.open_outcome_cases to tekil_engine;
