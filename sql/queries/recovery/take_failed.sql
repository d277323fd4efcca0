-- Ended payments that are due for one more inquiry; the pauses grow, and after the last one the row goes. So it does once
-- the inquiry has found what it is for: a late capture, or the charge's aliases. Not of the providers in $2, which are not called at present.
with due as (
    select l.operation_id, l.for_aliases,
           l.tries >= 6 or case when l.for_aliases then exists (select from tekil.charge_alias a where a.operation_id = l.operation_id)
                                else exists (select from tekil.reconciliation_case c
                                              where c.operation_id = l.operation_id and c.kind = 'late_capture') end as is_over
      from tekil.late_inquiry l
     where l.due_at < clock_timestamp() and l.provider_id <> all ($2::bigint[])
     order by l.due_at limit $1 for update skip locked),
over as (delete from tekil.late_inquiry l using due d where l.operation_id = d.operation_id and d.is_over),
moved as (
    update tekil.late_inquiry l
       set tries = l.tries + 1, due_at = clock_timestamp() + interval '10 seconds' * 6 ^ (l.tries + 1)
      from due d
     where l.operation_id = d.operation_id and not d.is_over
    returning l.operation_id, l.for_aliases)
select p.operation_id, p.merchant_id, p.idempotency_key, p.provider_id, p.amount_minor, p.currency, p.provider_reference
  from moved m join tekil.payment p on p.operation_id = m.operation_id and (p.status = 'Failed' or m.for_aliases)
