-- Each provider's kind, the secret that it signs events with, its previous one during an overlap, and its API secret.
-- parameters: name[]
select v.provider_id, s.events_secret, case when s.old_expires_at > clock_timestamp() then s.old_secret end as old_secret, v.kind,
       (select c.value from tekil.provider_credential c where c.provider_id = v.provider_id and c.name = 'apiSecret') as api_secret
  from unnest(:name::text[]) with ordinality i (name)
  left join tekil.provider v on v.name = i.name left join tekil.provider_secret s on s.provider_id = v.provider_id
 order by i.ordinality
