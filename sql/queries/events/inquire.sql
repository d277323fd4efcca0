-- Makes a status inquiry due now for each payment that is Unknown, Failed or staged, and for its Unknown operations;
-- or for an Unknown withdrawal.
-- parameters: payment[]
with due as (
    update tekil.idempotency_record r set locked_until = clock_timestamp()
     where r.operation_id = any (array(
               select x.operation_id from tekil.idempotency_record x
                where x.operation_id = any (array(select o.operation_id from tekil.operation o where o.payment_id = any (:payment::uuid[]))
                || :payment)
                  and x.status = 'Unknown' and x.lease_holder is null
                order by x.merchant_id, x.idempotency_key for no key update))
    returning 1),
late as (
    insert into tekil.late_inquiry (operation_id, provider_id, due_at)
    select p.operation_id, p.provider_id, clock_timestamp() from tekil.payment p
     where p.operation_id = any (:payment) and p.status = 'Failed' and p.stage is null
    on conflict (operation_id) do update set due_at = excluded.due_at)
select tekil.prompt_inquiry(i.id) from (select count(*) from due) d, unnest(:payment) i (id) order by i.id -- after the records are locked
