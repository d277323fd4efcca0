-- The names that setup forms offer, by field.
select 'provider', v.name from console.provider v
union all
select f, v.id from console.setup_entries('provider') v, unnest(array['grantedProvider', 'fallbackProvider']) f
 where v.settings ->> 'providerKind' <> 'internal'
union all
select 'merchant', m.id from console.setup_entries('merchant') m
union all
select 'profile', p.name from console.settlement_profile p
union all
select 'providerKind', k.kind from console.provider_kind k
order by 1, 2
