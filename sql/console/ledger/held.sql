-- An account's active reservations, the oldest first, with the record that holds each; one row more than is shown.
select r.operation_id::text, o.record_id::text, r.holder, r.amount_minor, r.created_us, o.reference, o.merchant, o.provider,
       case r.holder when 'withdrawal' then o.shown_status else o.status end, o.unknown_reason,
       (select s.authorized_until_us from console.staged_payment s where o.status = 'Authorized' and s.operation_id = o.record_id)
  from (select x.* from console.active_reservation a
         cross join lateral (select * from console.balance_reservation y where y.operation_id = a.operation_id offset 0) x
         where a.account_id = :account_id::bigint order by x.created_us, x.operation_id limit 101) r
 cross join lateral (
    select x.record_id, x.reference, x.merchant, x.provider, x.status, x.unknown_reason,
           case when x.kind = 'withdrawal' then x.shown_status end as shown_status
      from console.record x where x.record_id = case r.holder when 'case' then r.payment_id else r.operation_id end offset 0) o
 order by r.created_us, r.operation_id
