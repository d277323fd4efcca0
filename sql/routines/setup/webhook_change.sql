-- needs: setup/setup_problem
-- Checks a change of a merchant's webhook. A URL's query may hold a token, so `after` shows only its digest.
-- The private addresses here are a hint for the form; the engine checks the resolved address at each delivery.
create or replace function tekil.webhook_change(change text, fields jsonb, known jsonb, out problem jsonb, out before jsonb,
    out after jsonb)
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    merged jsonb := coalesce(known, '{}') || fields;
    url text := fields ->> 'webhookUrl';
begin
    problem := case
        when change = 'add' and known is not null then tekil.setup_problem('name', 'has_webhook')
        when change <> 'add' and known is null then tekil.setup_problem('name', 'no_webhook')
        when change in ('add', 'set') and merged -> 'allowPrivate' is distinct from 'true' and merged ->> 'webhookUrl'
             ~* '^https?://(localhost|\[::1\]|(127|10|0)([.][0-9]+){3}|(192[.]168|169[.]254|172[.](1[6-9]|2[0-9]|3[01]))([.][0-9]+){2})([:/?]|$)'
            then tekil.setup_problem('webhookUrl', 'private_address') end;
    before := known || '{"secret":"active"}';
    after := case when change = 'remove' then '{"webhookUrl":null}'
                  when change = 'set' then fields else fields || '{"secret":"new"}' end;
    if url like '%?%' then
        after := after || jsonb_build_object('webhookUrl',
            split_part(url, '?', 1) || '?…' || left(encode(sha256(convert_to(url, 'UTF8')), 'hex'), 4));
    end if;
end
$$;
revoke all on function tekil.webhook_change(text, jsonb, jsonb) from public;
