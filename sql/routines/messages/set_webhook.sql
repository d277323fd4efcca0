-- needs: messages/start_events audit/write_audit messages/enable_webhook
-- Sets a merchant's webhook. A null URL or secret stays as it is. Earlier secrets sign for at most `overlap` more, and only
-- the latest five are kept. Waiting deliveries are retried at once at a new URL.
-- Any change but a new secret alone enables a disabled endpoint.
-- Returns done, no_merchant, or no_webhook if there is nothing to keep. The audit log gets no secret and no URL query.
-- With a null `by`, the caller writes the audit row.
create or replace function tekil.set_webhook(merchant_name text, new_url text, allows_private boolean, new_secret bytea,
    overlap interval, by text) returns text
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    id bigint;
    was_disabled boolean;
begin
    select m.merchant_id into id from tekil.merchant m where m.name = merchant_name for no key update;
    if id is null then
        return 'no_merchant';
    end if;
    if (new_url is null or new_secret is null) and not exists (select from tekil.webhook_endpoint e where e.merchant_id = id) then
        return 'no_webhook';
    end if;
    if new_url is not null or new_secret is null then
        was_disabled := tekil.enable_webhook(id);
    end if;
    if new_url is not null then
        perform tekil.start_events(id);
        insert into tekil.webhook_endpoint as e (merchant_id, url, allow_private) values (id, new_url, allows_private)
        on conflict (merchant_id) do update set url = excluded.url, allow_private = excluded.allow_private, revision = e.revision + 1,
                                                last_error = null, failing_since = null, test_position = null;
        -- Anything due within 30 s may be in flight.
        update tekil.webhook_delivery d set next_at = clock_timestamp()
         where d.merchant_id = id and d.state = 'pending' and d.next_at > clock_timestamp() + interval '30 seconds';
    end if;
    if new_secret is not null then
        update tekil.webhook_secret s set expires_at = least(s.expires_at, clock_timestamp() + overlap) where s.merchant_id = id;
        insert into tekil.webhook_secret (merchant_id, secret) values (id, new_secret);
        delete from tekil.webhook_secret s
         where s.merchant_id = id and s.expires_at is not null
           and (s.expires_at <= clock_timestamp() or s.created_at not in (
                select x.created_at from tekil.webhook_secret x where x.merchant_id = id order by x.created_at desc limit 5));
    end if;
    perform tekil.write_audit('owner', null, by, 'merchant.webhook', 'merchant ' || merchant_name, null,
        jsonb_strip_nulls(jsonb_build_object('url', split_part(new_url, '?', 1), 'enabled', nullif(was_disabled, false),
            'allowPrivate', case when new_url is not null then allows_private end, 'newSecret', new_secret is not null)))
      where by is not null;
    return 'done';
end
$$;
revoke all on function tekil.set_webhook(text, text, boolean, bytea, interval, text) from public;
