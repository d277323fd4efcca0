-- needs: cases/open_cases payments/utc_text
-- Opens a late_send case if a refund's first byte left after its Send-Before, or after another engine took the refund over.
create or replace function tekil.report_late_refund(refund tekil.refund, attempt int, sent_after_us bigint, sent_late boolean,
    instance uuid) returns void
    language sql
    set search_path = pg_catalog
as $$
    select tekil.open_cases('{late_send}', array[p.operation_id], array['refund ' || a.refund_id || ' attempt ' || a.attempt],
               array[jsonb_build_object('refundId', a.refund_id, 'attempt', a.attempt, 'atRiskMinor', (refund).amount_minor,
                   'sendBefore', tekil.utc_text(a.send_before), 'sentAt', tekil.utc_text(s.sent_at))], instance)
      from tekil.refund_attempt a
      join tekil.payment p on p.operation_id = (refund).operation_id
     cross join lateral (select a.started_at + sent_after_us * interval '1 microsecond' as sent_at) s
     where a.refund_id = (refund).refund_id and a.attempt = report_late_refund.attempt
       and (sent_late or exists (
               select from tekil.key_event k
                where k.merchant_id = p.merchant_id and k.idempotency_key = p.idempotency_key
                  and k.facts @> jsonb_build_object('refundId', a.refund_id, 'step', 'takeover')
                  and k.at between a.started_at and s.sent_at))
$$;
revoke all on function tekil.report_late_refund(tekil.refund, int, bigint, boolean, uuid) from public;
grant execute on function tekil.report_late_refund(tekil.refund, int, bigint, boolean, uuid) to tekil_engine;
