-- needs: refusals/refusing_providers
-- Adds one engine's refusals to each provider's run, or starts a new run.
create or replace function tekil.record_provider_refusals(providers bigint[], causes text[], counts bigint[], unix_us bigint[])
    returns void
    language plpgsql security definer
    set search_path = pg_catalog
as $$
declare
    refusal record;
begin
    perform from tekil.metric_state for no key update;
    for refusal in select i.*, timestamptz 'epoch' + interval '1 microsecond' * i.us as at
                     from unnest(providers, causes, counts, unix_us) i (provider_id, cause, requests, us)
                     join tekil.provider v using (provider_id)
    loop
        delete from tekil.provider_refusal r
         where r.provider_id = refusal.provider_id
           and r.provider_id not in (select o.provider_id from tekil.refusing_providers(refusal.at) o);
        insert into tekil.provider_refusal as r values (refusal.provider_id, refusal.cause, refusal.requests, refusal.at, refusal.at)
        on conflict (provider_id) do update
           set cause = excluded.cause, requests = r.requests + excluded.requests, last_at = greatest(r.last_at, excluded.last_at);
    end loop;
end
$$;
revoke all on function tekil.record_provider_refusals(bigint[], text[], bigint[], bigint[]) from public;
grant execute on function tekil.record_provider_refusals(bigint[], text[], bigint[], bigint[]) to tekil_engine;
