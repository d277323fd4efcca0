-- What an account holds now, the oldest first, and what it is held for; one row more than is shown.
select r.operation_id::text, coalesce('withdrawal/' || w.movement_id, r.payment_id::text), r.holder, r.amount_minor, r.status,
       r.created_us, r.ended_us, coalesce(p.invoice_id, w.reference),
       coalesce(r.refund_status, p.status, w.status), coalesce(r.refund_failure, p.decline_code, p.failure_code, w.failure_code)
  from console.active_reservation a
 cross join lateral (select * from console.balance_reservation x where x.operation_id = a.operation_id offset 0) r
  left join console.payment p on p.operation_id = r.payment_id
  left join lateral (select * from console.movement x where r.holder in ('withdrawal', 'case') and x.movement_id = r.payment_id offset 0) w on true
 where a.account_id = :account_id::bigint and coalesce(p.status, w.status) is not null
 order by r.created_us, r.operation_id limit 101
