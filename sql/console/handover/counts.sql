-- For each kind of work: how much opened and closed since the chosen time, and how much still waits.
select h.kind, count(*) filter (where h.opened_at >= timestamptz 'epoch' + interval '1 microsecond' * :since_us::bigint),
       count(h.closed_at), count(*) - count(h.closed_at)
  from console.handover(timestamptz 'epoch' + interval '1 microsecond' * :since_us::bigint) h group by h.kind
