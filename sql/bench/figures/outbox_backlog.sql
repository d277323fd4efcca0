-- The number of unsent messages, from the counter.
select coalesce(sum(c.messages), 0) from tekil.outbox_backlog_change c
