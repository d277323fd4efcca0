-- Takes operations that are due for re-evaluation, for ten seconds.
with due as (select x.operation_id from tekil.reevaluation x where x.due_at <= now() order by x.due_at limit $1 for update skip locked),
taken as (
    update tekil.reevaluation e set due_at = clock_timestamp() + interval '10 seconds' from due d where e.operation_id = d.operation_id)
select d.operation_id, o.kind, v.kind, o.amount_minor, o.currency
  from due d cross join lateral (select * from tekil.operation x where x.operation_id = d.operation_id limit 1) o
  join tekil.provider v on v.provider_id = o.provider_id
