-- needs: secrets/stored_secret
-- What running engines cannot decrypt: "provider NAME", "webhook NAME", "channel NAME" or "card tokens". "unencrypted" means that
-- an engine has no key, while secrets are stored in clear text or token payments arrive.
-- Only the first 1,000 open payments of each state, and the newest 1,000 payments, are read.
create or replace function tekil.key_problems(moment timestamptz)
    returns table (subject text, priority int, engines bigint, first_at timestamptz, last_at timestamptz)
    language plpgsql stable
    set search_path = pg_catalog
    set jit = off
as $$
#variable_conflict use_column
declare
    live constant tekil.engine_instance[] := array(
        select i from tekil.engine_instance i
         where i.ended_at is null and i.heartbeat_at >= moment - interval '5 seconds' and i.secrets_keys is not null);
begin
    if cardinality(live) = 0 then
        return;
    end if;
    return query
    with stored as (
        select s.kind || ' ' || s.name as subject, s.key_id from tekil.stored_secret s
         where s.kind in ('provider', 'webhook', 'channel') and s.is_needed
        union
        select 'card tokens', tekil.secret_key_id(convert_to(r.payment_method, 'UTF8'))
          from ((select x.payment_method from tekil.idempotency_record x where x.status = 'Processing' order by x.provider_id limit 1000)
                union all
                (select x.payment_method from tekil.idempotency_record x where x.status = 'Unknown' order by x.provider_id limit 1000)) r
         where r.payment_method is not null)
    select s.subject, 2, count(distinct e.instance_id), min(e.started_at), max(e.started_at)
      from unnest(live) e join stored s on s.key_id is not null and s.key_id <> all (e.secrets_keys) group by s.subject;

    if not exists (select from unnest(live) e where e.secrets_keys = '{}') then
        return;
    end if;
    if exists (select from tekil.stored_secret s where s.kind in ('provider', 'webhook') and s.key_id is null)
       or exists (select from (select p.source from tekil.payment p order by p.created_at desc limit 1000) p where p.source <> 'account') then
        return query select 'unencrypted', 3, count(*), min(e.started_at), max(e.started_at) from unnest(live) e where e.secrets_keys = '{}';
    end if;
end
$$;
revoke all on function tekil.key_problems(timestamptz) from public;
