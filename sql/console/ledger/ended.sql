-- Reservations of an account that ended lately, the last first: those that its latest entries spent (a reservation, what it
-- is held for and what it posts have one id), those of its latest withdrawals, and those of the newest 5,000 payments of all. No index finds an account's
-- ended ones: each end of a payment would have to pay for it.
with lately as materialized (
    (select x.transaction_id as operation_id from console.account_entry x where x.account_id = :account_id::bigint
      order by x.posted_at desc, x.transaction_id desc, x.line desc limit 20)
     union
    (select w.movement_id from console.movement w where w.kind = 'withdrawal' and w.account_id = :account_id::bigint
      order by w.created_at desc limit 20)
     union
    (select p.operation_id
       from (select n.operation_id, n.account_id from console.payment n
              order by n.created_at desc, n.operation_id desc limit 5000) p
      where p.account_id = :account_id::bigint))
select r.operation_id::text, coalesce('withdrawal/' || w.movement_id, r.payment_id::text), r.holder, r.amount_minor, r.status,
       r.created_us, r.ended_us, coalesce(p.invoice_id, w.reference),
       coalesce(r.refund_status, p.status, w.status), coalesce(r.refund_failure, p.decline_code, p.failure_code, w.failure_code)
  from lately l
  join console.balance_reservation r on r.operation_id = l.operation_id
  left join console.payment p on p.operation_id = r.payment_id
  left join lateral (select * from console.movement x where r.holder = 'withdrawal' and x.movement_id = r.operation_id offset 0) w on true
 where r.account_id = :account_id::bigint and r.status <> 'Active' and coalesce(p.status, w.status) is not null
 order by r.ended_us desc, r.operation_id limit 6
