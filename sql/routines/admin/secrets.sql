-- Finds the stored secrets and card tokens that are not encrypted with the current key, and replaces them.

-- Every value that the secrets key protects, whether or not it is encrypted yet. tekil.replace_secret writes the same places.
-- `name` is the provider's, merchant's or channel's. is_needed: something fails while it cannot be decrypted.
create or replace view tekil.stored_secret as
select s.*, tekil.secret_key_id(s.value) as key_id
  from (select 'provider' as kind, v.name, null::uuid as operation_id, c.value, true as is_needed
          from tekil.provider_credential c join tekil.provider v on v.provider_id = c.provider_id where c.name <> 'ca'
        union all
        select 'provider', v.name, null, x.value, x.is_needed
          from tekil.provider_secret e join tekil.provider v on v.provider_id = e.provider_id
         cross join lateral (values (e.events_secret, true), (e.old_secret, false)) x (value, is_needed)
        union all
        select 'webhook', m.name, null, w.secret, w.expires_at is null
          from tekil.webhook_secret w join tekil.merchant m on m.merchant_id = w.merchant_id
        union all
        select 'channel', n.name, null, n.secret, true from tekil.notification_channel n
        union all
        select 'request', r.object_id, null, x.value, false
          from tekil.request_secret q join tekil.action_request r on r.request_id = q.request_id
         cross join lateral tekil.setup_rule(r.kind, r.evidence ->> 'change') u
         cross join lateral (select q.secret where u.secret in ('event_secret', 'webhook_secret', 'channel_secret')
                             union all
                             select c.value from tekil.credentials_of(q.secret) c where u.secret = 'credentials' and c.name <> 'ca') x (value)
        union all
        select 'token', null, r.operation_id, convert_to(x.value, 'UTF8'), true
          from tekil.idempotency_record r cross join lateral (values (r.payment_method), (r.buyer)) x (value)
         where r.status in ('Processing', 'Unknown') and coalesce(r.payment_method, r.buyer) is not null
        union all
        select 'token', null, g.payment_id, convert_to(g.saved_method, 'UTF8'), false
          from tekil.staged_payment g where g.saved_method is not null) s
 where s.value is not null;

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

-- Up to `most` values that the holder of these keys should encrypt with the first of them: those under its other keys, and
-- those in clear text. While it cannot read a needed secret, its key is probably the wrong one, so clear text is left alone.
create or replace function tekil.outdated_secrets(key_ids text[], most int) returns table (operation_id uuid, value bytea)
    language sql stable security definer
    set search_path = pg_catalog
    set jit = off
as $$
    select s.operation_id, s.value from tekil.stored_secret s
     where s.key_id = any (key_ids[2:])
        or s.key_id is null and not exists (select from tekil.stored_secret o
                                             where o.kind in ('provider', 'webhook', 'channel') and o.is_needed and o.key_id <> all (key_ids))
     limit most
$$;
grant execute on function tekil.outdated_secrets(text[], int) to tekil_engine;

-- Replaces a value of tekil.stored_secret by a newly encrypted form of it. A value that has changed meanwhile stays.
-- The old one is named by its SHA-256, because the server may log a statement's parameters.
create or replace function tekil.replace_secret(payment uuid, old_hash bytea, encrypted bytea) returns void
    language plpgsql security definer
    set search_path = pg_catalog
as $$
begin
    if tekil.secret_key_id(encrypted) is null then
        raise exception 'the new value is not encrypted' using errcode = '22023';
    end if;
    if payment is not null then
        update tekil.idempotency_record r set payment_method = convert_from(encrypted, 'UTF8')
         where r.operation_id = payment and sha256(convert_to(r.payment_method, 'UTF8')) = old_hash;
        update tekil.idempotency_record r set buyer = convert_from(encrypted, 'UTF8')
         where r.operation_id = payment and sha256(convert_to(r.buyer, 'UTF8')) = old_hash;
        update tekil.staged_payment s set saved_method = convert_from(encrypted, 'UTF8')
         where s.payment_id = payment and sha256(convert_to(s.saved_method, 'UTF8')) = old_hash;
        return;
    end if;
    update tekil.request_secret q set secret = encrypted where sha256(q.secret) = old_hash;
    update tekil.request_secret q
       set secret = convert_to((select jsonb_object_agg(c.name, encode(case when sha256(c.value) = old_hash then encrypted else c.value end, 'hex'))
                                  from tekil.credentials_of(q.secret) c)::text, 'UTF8')
     where exists (select from tekil.credentials_of(q.secret) c where sha256(c.value) = old_hash);
    update tekil.provider_credential c set value = encrypted where sha256(c.value) = old_hash and c.name <> 'ca';
    update tekil.provider_secret e set events_secret = encrypted where sha256(e.events_secret) = old_hash;
    update tekil.provider_secret e set old_secret = encrypted where sha256(e.old_secret) = old_hash;
    update tekil.webhook_secret w set secret = encrypted where sha256(w.secret) = old_hash;
    update tekil.notification_channel n set secret = encrypted where sha256(n.secret) = old_hash;
end
$$;
grant execute on function tekil.replace_secret(uuid, bytea, bytea) to tekil_engine;

-- The id of the key that a secret or a card token is encrypted with; null if it is not encrypted.
-- The formats are those of core/base/sealed_box.h.
create or replace function tekil.secret_key_id(value bytea) returns text
    language sql immutable parallel safe
    return coalesce(encode(substr(tekil.sealed_for(value), 1, 8), 'hex'),
                    case when substr(value, 1, 11) = 'encrypted1:' then encode(substr(value, 12, 16), 'escape') end);
grant execute on function tekil.secret_key_id(bytea) to tekil_engine;
