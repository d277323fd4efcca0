-- The runs of refusals that have not ended. A run outlasts the longest usual Retry-After of 60 s. It ends sooner when a
-- disabled provider is enabled, or when payments are accepted again and none has been refused for 20 s.
create or replace function tekil.refusing_providers(moment timestamptz) returns setof tekil.provider_refusal
    language sql stable
    set search_path = pg_catalog
as $$
    select r.* from tekil.provider_refusal r join tekil.provider v using (provider_id)
     where r.last_at > moment - interval '90 seconds' and (v.disabled or r.cause <> 'disabled')
       and (r.last_at > moment - interval '20 seconds'
            or not exists (select from tekil.metric_sample s
                            where s.step_seconds = 1 and s.scope = 'provider' and s.subject_id = r.provider_id
                              and s.at > r.last_at and s.accepted > 0))
$$;
revoke all on function tekil.refusing_providers(timestamptz) from public;
