-- The course of a payment's disputes, as events of its history: each one's opening, postings and outcome. `isReported` marks what came
-- from the provider rather than from an operator or the ledger. `place` orders events of one instant, after those of the key.
create or replace function tekil.dispute_events(payment uuid)
    returns table (dispute_id uuid, facts jsonb, at timestamptz, place bigint)
    language plpgsql stable rows 1
    set search_path = pg_catalog
    set enable_seqscan = off
as $$
begin
    return query
    select d.dispute_id,
           jsonb_strip_nulls(jsonb_build_object('step', e.step, 'amountMinor', e.amount_minor, 'currency', e.currency,
               'providerReference', d.reference, 'isReported', e.is_report and d.source <> 'operator')),
           e.at, 9000000000000000000 + e.place
      from tekil.dispute d
     cross join lateral (
        select 'opened', d.amount_minor, d.currency, true, d.opened_at, 1
        union all
        select d.status, null, null, d.status <> 'voided', d.closed_at, 2 where d.closed_at is not null
        union all
        select case when p.amount_minor > 0 then 'taken' when p.amount_minor < 0 then 'returned'
                    when p.fee_minor > 0 then 'fee' else 'fee_returned' end,
               abs(p.amount_minor + p.fee_minor), p.currency, false,
               (select t.posted_at from tekil.ledger_transaction t where t.transaction_id = p.transaction_id),
               case when p.fee_minor = 0 then 3 else 4 end
          from tekil.dispute_posting p where p.dispute_id = d.dispute_id) e (step, amount_minor, currency, is_report, at, place)
     where d.operation_id = payment;
end
$$;
revoke all on function tekil.dispute_events(uuid) from public;
