-- needs: messages/find_event setup/setup_problem setup/is_private_url
-- Checks a change of a merchant's webhook. A URL's query may hold a token, so `after` shows only its digest.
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
        when fields ? 'eventId' and (select tekil.find_event(m.merchant_id, fields ->> 'eventId') from tekil.merchant m
                                      where m.name = known ->> 'name') is null then tekil.setup_problem('eventId', 'no_event')
        when change in ('add', 'set') and merged -> 'allowPrivate' is distinct from 'true' and tekil.is_private_url(merged ->> 'webhookUrl')
            then tekil.setup_problem('webhookUrl', 'private_address') end;
    before := known - 'connection' || '{"secret":"active"}';
    after := case when change = 'remove' then '{"webhookUrl":null}'
                  when change = 'test' then '{"connection":"waiting"}'
                  when change = 'resend' then fields || '{"delivery":"waiting"}'
                  when change = 'set' then fields else fields || '{"secret":"new"}' end;
    if url like '%?%' then
        after := after || jsonb_build_object('webhookUrl',
            split_part(url, '?', 1) || '?…' || left(encode(sha256(convert_to(url, 'UTF8')), 'hex'), 4));
    end if;
end
$$;
revoke all on function tekil.webhook_change(text, jsonb, jsonb) from public;
