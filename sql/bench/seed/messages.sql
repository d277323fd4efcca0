-- Seeds the unsent messages and their counter: those of payments under way, or with $1 those of all payments.
with seeded as (
    insert into tekil.outbox_message (operation_id, sequence, kind, next_at, created_at)
    select d.operation_id, s.sequence, case s.sequence when 1 then 'PaymentRequested' else 'Payment' || d.status end,
           d.created_at, d.created_at
      from bench_draft d cross join (values (1), (2)) s (sequence)
     where case d.status when 'Processing' then s.sequence = 1 else $1::boolean end
    returning 1)
insert into tekil.outbox_backlog_change select count(*) from seeded
