-- needs: evidence/outcome_subject
-- iyzico's latest events about its own retries of a refund. They are only context: an event may name just the payment, and another
-- retry may follow a failed one.
create or replace function tekil.refund_retries(subject tekil.outcome_subject) returns setof jsonb
    language sql stable
    set search_path = pg_catalog
as $$
    select jsonb_build_object('source', 'refund_retry', 'hasFailed', e.body like '%REFUND\_RETRY\_FAILURE%',
               'createdUs', (extract(epoch from e.received_at) * 1000000)::bigint)
      from tekil.payment p
      join tekil.key_event k on (k.merchant_id, k.idempotency_key) = (p.merchant_id, p.idempotency_key) and k.kind = 'event'
      join tekil.provider_event e on e.event_id = (k.facts ->> 'event')::bigint
     where subject.object = 'refund' and p.operation_id = subject.payment_id and e.received_at >= subject.sent_at
       and e.body ~ '"providerStatus": ?"REFUND_RETRY_(FAILURE|SUCCESS)' and e.body ~ (subject.id || '|' || subject.payment_id)
     order by e.event_id desc limit 3
$$;
revoke all on function tekil.refund_retries from public;
