-- Takes payments and refunds that are due for re-evaluation, for ten seconds.
with due as (
    select e.operation_id, f.refund_id is not null as is_refund, coalesce(f.provider_id, p.provider_id) as provider_id,
           coalesce(f.amount_minor, p.amount_minor) as amount_minor, coalesce(f.currency, p.currency) as currency
      from (select x.operation_id from tekil.reevaluation x where x.due_at <= now() order by x.due_at limit $1 for update skip locked) e
      left join lateral (select * from tekil.payment x where x.operation_id = e.operation_id offset 0) p on true
      left join lateral (select * from tekil.refund x where x.refund_id = e.operation_id offset 0) f on true),
taken as (
    update tekil.reevaluation e set due_at = clock_timestamp() + interval '10 seconds' from due d where e.operation_id = d.operation_id)
select d.operation_id, d.is_refund, v.kind, d.amount_minor, d.currency from due d join tekil.provider v on v.provider_id = d.provider_id
