-- needs: cases/open_subject_cases reports/report_facts payments/utc_text
-- Opens the cases of requests that were sent late, and of outcomes that the ledger refused. The other arrays are indexed by arrival.
-- A send was late if its first byte left at or after send_before, or after another engine took the operation over.
create or replace function tekil.open_outcome_cases(reported tekil.finish_row[], answers text[], sent_after_us bigint[],
    sent_late boolean[], instance uuid) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    perform tekil.open_subject_cases(array_agg(f.kind), array_agg(o.payment_id), array_agg(coalesce(o.payment_id, o.operation_id)), null,
                array_agg(case o.operation_id when o.payment_id then coalesce(f.truth, '')
                               else concat_ws(' ', o.kind, o.operation_id, coalesce(f.truth, r.outcome)) end),
                array_agg(tekil.report_facts(r, answers[r.arrival]) || jsonb_strip_nulls(f.facts)), instance)
       from unnest(reported) r
      cross join lateral (select * from tekil.operation x where x.operation_id = r.operation_id limit 1) o
       left join tekil.provider_attempt a on a.operation_id = r.operation_id and a.attempt = r.attempt
      cross join lateral (select a.started_at + sent_after_us[r.arrival] * interval '1 microsecond' as sent_at) s
      cross join lateral (
            select 'late_send', 'attempt ' || r.attempt, jsonb_build_object('sendBefore', tekil.utc_text(a.send_before), 'sentAt', tekil.utc_text(s.sent_at))
             where sent_late[r.arrival] or exists (
                   select from tekil.key_event k where k.merchant_id = o.merchant_id and k.idempotency_key = o.idempotency_key and k.kind = 'takeover'
                      and k.operation_id = o.operation_id and k.at between a.started_at and s.sent_at)
            union all
            select 'cannot_post', r.reference, '{}' where r.outcome = 'unknown' and r.code = 'posting_failed' and r.was is not null) f (kind, truth, facts)
     having count(*) > 0;
end
$$;
revoke all on function tekil.open_outcome_cases from public;
grant execute on function tekil.open_outcome_cases to tekil_engine;
