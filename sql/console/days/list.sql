-- The ledger's days, the newest first.
select to_char(d.day, 'YYYY-MM-DD') as day, d.status, d.entries, d.carried, d.time_zone, d.approved_by
  from console.ledger_days() d order by d.day desc limit :limit
