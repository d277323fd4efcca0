-- needs: setup/setup_rule setup/setup_problem
-- What is wrong with the secret that comes with a change, or null. API keys arrive as SHA-256, passwords as SCRAM verifiers.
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
           when 'event_secret' then length(setup_secret_problem.secret) between 16 and 1024
           when 'webhook_secret' then length(setup_secret_problem.secret) between 24 and 64
           when 'verifier' then encode(setup_secret_problem.secret, 'escape')
               ~ '^SCRAM-SHA-256\$[0-9]{4,7}:[A-Za-z0-9+/]{22}==\$[A-Za-z0-9+/]{43}=:[A-Za-z0-9+/]{43}=$'
           else setup_secret_problem.secret is null end is not true
$$;
revoke all on function tekil.setup_secret_problem(text, jsonb, bytea) from public;
