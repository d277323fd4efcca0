-- needs: operations/finish_row operations/outcome_name
-- The codes that a decided outcome gives an operation of any kind, and the facts of its event. Statements inline it.
create or replace function tekil.outcome_codes(d tekil.finish_row, posted_by text, instance uuid)
    returns table (decline_code text, failure_code text, unknown_reason text, is_final boolean, cause text, facts jsonb)
    language sql stable
begin atomic
    select case when d.outcome = 'declined' then coalesce(d.code, 'declined') when (d.kind, d.outcome) = ('withdrawal', 'returned') then 'returned' end,
           case when d.becomes <> 'Failed' or d.outcome in ('declined', 'returned') then null
                when d.outcome = 'expired' then 'not_sent' when d.outcome = 'refused' then 'provider_refused' when d.outcome = 'lapsed' then 'expired'
                when d.kind = 'refund' then 'not_refunded' when d.kind = 'withdrawal' then 'not_paid' else 'not_charged' end,
           -- Null keeps the reason. That of a payment is replaced only by news, such as a charge of another amount.
           case when d.becomes = 'Unknown' and (d.was <> 'Unknown' or case when d.kind in ('refund', 'withdrawal')
                         then d.outcome in ('unknown', 'not_found') else d.reference is not null end)
                  or (d.kind, d.outcome, d.becomes) = ('payment', 'not_found', 'Failed') then coalesce(d.code, 'no_answer') end,
           d.becomes in ('Completed', 'Failed'), coalesce(d.code, tekil.outcome_name(d.kind, d.outcome)),
           case when instance is null then jsonb_build_object('step', 'resolved', 'by', posted_by, 'cause', d.code)
                else jsonb_strip_nulls(jsonb_build_object('step', case when d.asked then 'inquiry' else 'answer' end,
                    'proof', tekil.outcome_name(d.kind, d.outcome), 'code', d.code, 'attempt', d.attempt, 'httpStatus', d.http_status,
                    'providerReference', d.reference)) end;
end;
revoke all on function tekil.outcome_codes from public;
grant execute on function tekil.outcome_codes to tekil_engine;
