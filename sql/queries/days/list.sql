-- The newest $1 days of the ledger, each as a JSON object.
select json_build_object('day', d.day, 'status', d.status, 'timeZone', d.time_zone,
           'startsAt', tekil.utc_text(timestamptz 'epoch' + d.starts_us * interval '1 microsecond'),
           'endsAt', tekil.utc_text(timestamptz 'epoch' + d.ends_us * interval '1 microsecond'),
           'entries', d.entries, 'carried', d.carried, 'requestId', d.request_id, 'requestedBy', d.requested_by, 'approvedBy', d.approved_by,
           'closedAt', tekil.utc_text(timestamptz 'epoch' + d.closed_us * interval '1 microsecond'), 'digest', d.digest)::text
  from console.ledger_days() d order by d.day desc limit $1
