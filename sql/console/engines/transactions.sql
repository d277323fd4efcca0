-- Lock waits and long transactions, the longest first.
select t.pid, t.login, t.application, t.first_seen_us, t.waiting_since_us, array_to_string(t.blocked_by, ', ')
  from console.open_transaction t order by t.first_seen_us, t.pid limit 100
