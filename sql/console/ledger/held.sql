-- What an account holds now, the oldest first, and what it is held for; one row more than is shown.
select r.operation_id::text, r.payment_id::text, r.holder, r.amount_minor, r.status, r.created_us, r.ended_us, p.invoice_id,
       coalesce(r.refund_status, p.status), coalesce(r.refund_failure, p.decline_code, p.failure_code)
  from console.active_reservation a
 cross join lateral (select * from console.balance_reservation x where x.operation_id = a.operation_id offset 0) r
  join console.payment p on p.operation_id = r.payment_id
 where a.account_id = :account_id::bigint
 order by r.created_us, r.operation_id limit 101
