-- The operations on the paths 'processing' and 'held', by their partial indexes.
create or replace view tekil.open_flow_item as
select 'processing' as path, 'payment' as kind, p.created_at as at, p.amount_minor, p.currency
  from tekil.idempotency_record r
 cross join lateral (select * from tekil.payment x where x.operation_id = r.operation_id offset 0) p
 where r.kind = 'payment' and r.status = 'Processing' and p.status = 'Processing' and p.stage is null
union all
select 'processing', 'payment', p.created_at, p.amount_minor, p.currency from tekil.payment p where p.stage = 'Processing'
union all
select 'held', 'payment', p.created_at, p.amount_minor, p.currency from tekil.payment p where p.stage in ('AwaitingCustomer', 'Authorized')
union all
select 'processing', 'refund', f.created_at, f.amount_minor, f.currency from tekil.refund f where f.status = 'Processing'
union all
select 'processing', 'withdrawal', w.created_at, w.amount_minor, w.currency
  from tekil.withdrawal w where w.completed_at is null and w.status = 'Processing';
