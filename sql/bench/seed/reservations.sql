-- Seeds the reservations that are stored: active while the outcome is not known.
insert into tekil.stored_reservation (operation_id, account_id, amount_minor, currency, status, created_at, expires_at,
    ended_at, is_indexed)
select d.operation_id, d.account_id, d.amount_minor, 'TRY',
       case d.status when 'Failed' then 'Released' else 'Active' end, d.created_at,
       d.created_at + interval '24 hours', case when d.status = 'Failed' then d.ended_at end,
       d.status = 'Unknown'
  from bench_draft d where d.status <> 'Completed'
