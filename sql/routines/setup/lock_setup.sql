-- Locks the merchant, provider, channel, operator or limit of a setup change. An account is locked by the function that posts to it.
create or replace function tekil.lock_setup(kind text, object_id text) returns void
    language sql
    set search_path = pg_catalog
as $$
    select from tekil.merchant m where kind in ('change_merchant', 'change_webhook') and m.name = object_id for no key update;
    select from tekil.provider v where kind = 'change_provider' and v.name = object_id for no key update;
    select from tekil.notification_channel c where lock_setup.kind = 'change_channel' and c.name = object_id for no key update;
    select from tekil.operator o where kind = 'change_operator' and object_id in (o.login, o.operator_id::text) for no key update;
    select from tekil.action_limit l where lock_setup.kind = 'change_limit' and l.limit_id = object_id for no key update;
$$;
revoke all on function tekil.lock_setup(text, text) from public;
