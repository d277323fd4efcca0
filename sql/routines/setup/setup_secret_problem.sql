-- needs: setup/setup_rule setup/setup_problem setup/credentials_of setup/sealed_for
-- What is wrong with the secret that comes with a change, or null. API keys arrive as SHA-256, passwords as SCRAM verifiers.
-- Credentials arrive encrypted, one for each field that the change marks as new.
create or replace function tekil.setup_secret_problem(kind text, change jsonb, secret bytea) returns jsonb
    language sql stable
    set search_path = pg_catalog
as $$
    select tekil.setup_problem('secret', 'secret')
      from tekil.setup_rule(kind, change ->> 'change') r
     where case r.secret
           when 'key_hash' then length(setup_secret_problem.secret) = 32
               and not exists (select from tekil.merchant m where m.api_key_hash = setup_secret_problem.secret)
               and not exists (select from tekil.merchant_old_key k where k.api_key_hash = setup_secret_problem.secret)
               and not exists (select from tekil.merchant_read_key k where k.api_key_hash = setup_secret_problem.secret)
           when 'event_secret' then length(setup_secret_problem.secret)
               - case when tekil.sealed_for(setup_secret_problem.secret) is null then 0 else 88 end between 16 and 1024
           when 'credentials' then not exists (
               select from tekil.credentials_of(setup_secret_problem.secret) c
                 full join (select n from unnest('{apiSecret,clientCertificate,ca,proxyLogin}'::text[]) n where change ->> n = 'new') f (name)
                      using (name)
                where c.value is null or f.name is null or length(c.value) not between 1 and 66000
                   or c.name <> 'ca' and tekil.sealed_for(c.value) is null)
           when 'webhook_secret' then length(setup_secret_problem.secret)
               - case when tekil.sealed_for(setup_secret_problem.secret) is null then 0 else 88 end between 24 and 64
           when 'channel_secret' then case when setup_secret_problem.secret is null then coalesce(change ->> 'channelKind', 'email') = 'email'
               else tekil.sealed_for(setup_secret_problem.secret) is not null and length(setup_secret_problem.secret) <= 2100 end
           when 'verifier' then encode(setup_secret_problem.secret, 'escape')
               ~ '^SCRAM-SHA-256\$[0-9]{4,7}:[A-Za-z0-9+/]{22}==\$[A-Za-z0-9+/]{43}=:[A-Za-z0-9+/]{43}=$'
           else setup_secret_problem.secret is null end is not true
$$;
revoke all on function tekil.setup_secret_problem(text, jsonb, bytea) from public;
