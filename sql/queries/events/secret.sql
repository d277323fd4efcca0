-- What a provider signs its events with, and its previous secret during an overlap; no row: it sends none.
select v.provider_id, s.events_secret, case when s.old_expires_at > clock_timestamp() then s.old_secret end
  from tekil.provider v join tekil.provider_secret s on s.provider_id = v.provider_id
 where v.name = $1
