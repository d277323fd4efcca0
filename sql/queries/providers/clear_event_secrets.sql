-- The event secrets that were stored without a key.
select s.provider_id, x.secret from tekil.provider_secret s cross join lateral (values (s.events_secret), (s.old_secret)) x (secret)
 where x.secret is not null and tekil.sealed_for(x.secret) is null
