-- needs: messages/send_test_event messages/find_event setup/apply_merchant_change setup/apply_provider_change setup/apply_channel_change setup/open_account customers/erase_customer actions/action_run actions/run_limit people/change_operator people/make_operator people/adopt_login people/set_password messages/set_webhook messages/remove_webhook ledger/close_account ledger/post_transfer ledger/system_account
-- Applies a change that tekil.preview_setup has accepted under tekil.lock_setup. `id` is the request's or the command's,
-- and becomes the id of a funding transaction. The caller writes the audit row.
create or replace function tekil.apply_setup(kind text, look tekil.action_look, change jsonb, secret bytea, id uuid, made_by text)
    returns tekil.action_run
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    action text := change ->> 'change';
    result text := 'done';
    facts jsonb := '{}';
    endpoint tekil.webhook_endpoint;
    limit_change tekil.action_request;
begin
    if kind = 'change_merchant' and action = 'erase_customer' then
        facts := tekil.erase_customer((select m.merchant_id from tekil.merchant m where m.name = look.object_id), change ->> 'customerId');
    elsif kind = 'change_merchant' then
        facts := jsonb_build_object('merchantId', tekil.apply_merchant_change(look.object_id, change, secret));
    elsif kind = 'change_provider' then
        facts := jsonb_build_object('providerId', tekil.apply_provider_change(look.object_id, change, secret));
    elsif kind = 'change_webhook' and action = 'remove' then
        facts := jsonb_build_object('discarded', tekil.remove_webhook(look.object_id, null));
    elsif kind = 'change_webhook' and action = 'test' then
        perform tekil.send_test_event(m.merchant_id) from tekil.merchant m where m.name = look.object_id;
    elsif kind = 'change_webhook' and change ? 'eventId' then
        perform tekil.resend_event(m.merchant_id, tekil.find_event(m.merchant_id, change ->> 'eventId'))
           from tekil.merchant m where m.name = look.object_id;
    elsif kind = 'change_webhook' and action = 'resend' then
        perform tekil.retry_webhooks(m.merchant_id, null) from tekil.merchant m where m.name = look.object_id;
    elsif kind = 'change_webhook' then
        select e.* into endpoint from tekil.webhook_endpoint e join tekil.merchant m using (merchant_id) where m.name = look.object_id;
        result := tekil.set_webhook(look.object_id, case when action <> 'rotate_secret' then coalesce(change ->> 'webhookUrl', endpoint.url) end,
            coalesce((change ->> 'allowPrivate')::boolean, endpoint.allow_private, false), secret,
            interval '1 millisecond' * coalesce((change ->> 'overlapMs')::bigint, 0), null);
    elsif kind = 'change_channel' then
        perform tekil.apply_channel_change(look.object_id, change, secret);
    elsif kind = 'fund_account' then
        result := tekil.post_transfer(id, 'funding', tekil.system_account('funding', look.currency, null), look.object_id::bigint,
            look.amount_minor, made_by);
    elsif kind = 'change_account' and action = 'open' then
        facts := jsonb_build_object('accountId', tekil.open_account(change ->> 'currency', change ->> 'owner', change ->> 'accountKind'));
    elsif kind = 'change_account' and action = 'set' then
        update tekil.account a set owner_name = change ->> 'owner' where a.account_id = look.object_id::bigint;
    elsif kind = 'change_account' then
        result := case tekil.close_account(id, look.object_id::bigint, made_by) when 'done' then 'done' else 'object_state' end;
    elsif kind = 'change_limit' then
        limit_change.object_id := look.object_id;
        limit_change.currency := look.currency;
        limit_change.amount_minor := look.amount_minor;
        return tekil.run_limit(limit_change);
    elsif action = 'add' then
        perform tekil.make_operator(look.object_id, change ->> 'role', convert_from(secret, 'UTF8'));
    elsif action = 'adopt' then
        result := tekil.adopt_login(look.object_id, change ->> 'role');
    elsif action = 'reset_password' then
        result := tekil.set_password(look.object_id::bigint, convert_from(secret, 'UTF8'), true);
        update tekil.operator o set password_reset_at = clock_timestamp() where o.operator_id = look.object_id::bigint and result = 'done';
    else
        result := tekil.change_operator(look.object_id::bigint, action, change ->> 'role');
    end if;
    return case when result = 'done' then row ('executed', null, facts)::tekil.action_run
                when result = 'partly' then row ('executed', 'needs_superuser', facts)::tekil.action_run
                when exists (select from tekil.action_code c where c.code = result) then row ('failed', result, facts)::tekil.action_run
                else row ('failed', 'not_posted', facts)::tekil.action_run end;
end
$$;
revoke all on function tekil.apply_setup(text, tekil.action_look, jsonb, bytea, uuid, text) from public;
