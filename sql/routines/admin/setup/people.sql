-- Changes of operators and notification channels.

-- Checks a new operator or a password reset.
create or replace function tekil.operator_change(login text, change text, fields jsonb, known jsonb, out problem jsonb,
    out before jsonb, out after jsonb)
    language sql stable
    set search_path = pg_catalog
as $$
    select tekil.setup_problem('name', case
               when change <> 'reset_password' then tekil.login_problem(login, change = 'adopt')
               when known -> 'external' = 'true' then 'external_login'
               when known -> 'hasLogin' = 'false' then 'no_login' end),
           case when change = 'reset_password' then '{"password":"active"}'::jsonb end,
           fields || case change when 'adopt' then '{"external":true}' else '{"password":"new"}' end::jsonb
$$;

-- Checks a change of a notification channel. channelUrl has no path: that of a chat URL arrives as the secret.
create or replace function tekil.channel_change(change text, fields jsonb, known jsonb, out problem jsonb, out before jsonb,
    out after jsonb)
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    url text := fields ->> 'channelUrl';
    is_chat boolean := fields ->> 'channelKind' <> 'email';
begin
    problem := case
        when change <> 'add' then null
        when is_chat and url !~ '^https?://' then tekil.setup_problem('channelUrl', 'chat_url')
        when not is_chat and url !~ '^smtps?://' then tekil.setup_problem('channelUrl', 'smtp_url')
        when fields -> 'allowPrivate' is distinct from 'true' and tekil.is_private_url(url)
            then tekil.setup_problem('channelUrl', 'private_address')
        when url ~ '^http://' and url !~* '^http://(localhost|\[::1\]|127([.][0-9]+){3})(:|$)'
            then tekil.setup_problem('channelUrl', 'plain_text')
        else (select tekil.setup_problem(f, case when is_chat then 'not_for_chat' else 'required' end)
                from unnest('{mailFrom,mailTo}'::text[]) f where (fields ? f) = is_chat limit 1) end;
    before := case change when 'remove' then known else '{}' end;
    after := case change when 'add' then fields when 'test' then '{"connection":"waiting"}' else '{"channelUrl":null}' end;
end
$$;

-- Applies a change that tekil.preview_setup has accepted. Removing a channel discards its unsent notifications.
create or replace function tekil.apply_channel_change(channel_name text, change jsonb, sealed bytea) returns void
    language sql
    set search_path = pg_catalog
as $$
    insert into tekil.notification_channel (name, kind, url, allow_private, sender, recipients, secret)
    select channel_name, change ->> 'channelKind', change ->> 'channelUrl', change -> 'allowPrivate' is not distinct from 'true',
           change ->> 'mailFrom', replace(change ->> 'mailTo', ' ', ''), sealed
     where change ->> 'change' = 'add';
    update tekil.notification_channel c set test_requested_at = clock_timestamp(), test_result = null, test_detail = null
     where c.name = channel_name and change ->> 'change' = 'test';
    delete from tekil.notification_channel c where c.name = channel_name and change ->> 'change' = 'remove';
$$;
