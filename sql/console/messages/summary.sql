-- The figures above the lists of messages.
select s.outbox_backlog, s.oldest_us, s.queued, s.webhooks, s.parked, s.has_relay, s.has_worker from console.message_summary s
