-- A provider's kind, the secret that it signs events with, and its previous one during an overlap; then its API secret.
select v.provider_id, s.events_secret, case when s.old_expires_at > clock_timestamp() then s.old_secret end, v.kind,
       (select c.value from tekil.provider_credential c where c.provider_id = v.provider_id and c.name = 'apiSecret')
  from tekil.provider v left join tekil.provider_secret s on s.provider_id = v.provider_id
 where v.name = $1
