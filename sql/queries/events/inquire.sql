-- Makes a status inquiry due now for a payment that is Unknown or Failed, and for its Unknown refunds.
with payment as (
    update tekil.idempotency_record r set locked_until = clock_timestamp()
     where r.operation_id = $1 and r.status = 'Unknown' and r.lease_holder is null),
refunds as (
    update tekil.refund r set locked_until = clock_timestamp()
     where r.refund_id = any (array(select x.refund_id from tekil.refund x
                                     where x.operation_id = $1 and x.status = 'Unknown' and x.lease_holder is null
                                       for no key update skip locked)))
insert into tekil.late_inquiry (operation_id, provider_id, due_at)
select p.operation_id, p.provider_id, clock_timestamp() from tekil.payment p where p.operation_id = $1 and p.status = 'Failed'
on conflict (operation_id) do update set due_at = excluded.due_at
