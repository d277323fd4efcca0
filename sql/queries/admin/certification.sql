-- The checks of a provider's test account.

-- name: settings
-- The settings that decide which checks apply to a provider.
select v.kind <> 'generic' or 'authorize' = any (v.features), v.kind <> 'generic' or 'checkout' = any (v.features),
       exists (select from tekil.provider_secret s where s.provider_id = v.provider_id and s.events_secret is not null),
       coalesce(v.payment_methods, '')
  from tekil.provider v where v.provider_id = $1

-- name: add_reference
-- Marks an operation id or a provider reference as that of a test operation.
insert into tekil.certification_reference (provider_id, reference) values ($1, $2) on conflict do nothing

-- name: events
-- The signed events that engines have stored about these operations.
select e.body from tekil.provider_event e where e.provider_id = $1 and e.subject_id = any ($2::uuid[]) order by e.event_id
