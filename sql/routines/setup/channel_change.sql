-- needs: setup/setup_problem setup/is_private_url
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
revoke all on function tekil.channel_change(text, jsonb, jsonb) from public;
