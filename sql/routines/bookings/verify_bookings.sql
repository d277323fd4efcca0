-- Every posting for a case was approved and has its amount, and every refund that was booked or reversed has its posting.
create or replace function tekil.verify_bookings() returns table (subject text, problem text)
    language sql stable
    set search_path = pg_catalog
as $$
    select 'transaction ' || t.transaction_id, 'is a case posting without an executed request'
      from tekil.ledger_transaction t
      left join tekil.case_booking b on b.transaction_id = t.transaction_id
      left join tekil.action_request r on r.request_id = b.request_id
     where (t.kind in ('adjustment', 'chargeback', 'refund_failure') or b.case_id is not null) and r.state is distinct from 'executed'
       and (r.kind = 'refund_charge' and r.state in ('executing', 'unknown', 'failed')) is not true
       and (t.kind <> 'chargeback' or b.case_id is not null) -- tekil.verify_token_payments checks the other chargebacks
       and (t.kind <> 'adjustment' or b.case_id is not null or t.posted_by not like 'engine %' or t.operation_id is not null) -- and providers' adjustments
    union all
    select 'transaction ' || b.transaction_id, 'does not have the amount that was booked for case ' || b.case_id
      from tekil.case_booking b
     where abs(b.amount_minor) is distinct from
           (select sum(e.amount_minor) from tekil.ledger_entry e where e.transaction_id = b.transaction_id and e.amount_minor > 0)
    union all
    select 'refund ' || r.refund_id, 'does not agree with the bookings of its cases'
      from tekil.refund r
     where (r.case_id is not null) <> exists (select from tekil.case_booking b where b.refund_id = r.refund_id and b.kind = 'reversal')
        or (r.reversed_at is not null) <> exists (select from tekil.case_booking b where b.refund_id = r.refund_id and b.kind = 'refund_failure')
$$;
revoke all on function tekil.verify_bookings() from public;
grant execute on function tekil.verify_bookings() to tekil_engine;
