-- The one list of setup changes. A change is a JSON object: {"change":"set", …fields}. `secret` names what must come with it.
-- In the console, a change needs approval unless it only takes a right away or cannot affect money. No row: no such change.
create or replace function tekil.setup_rule(wanted_kind text, wanted_change text)
    returns table (required text[], optional text[], secret text, needs_approval boolean)
    language sql immutable rows 1
    set search_path = pg_catalog
as $$
    select r.required::text[], r.optional::text[], r.secret, r.needs_approval
      from (values
        ('change_merchant', 'add',             '{provider}', '{defaultAccountId,allowForeignAccount,limit,rate,refunds,withdrawals,'
            'approveAbove,dailyLimit,settledOnly}', 'key_hash', true),
        ('change_merchant', 'set',             '{}', '{defaultAccountId,allowForeignAccount,provider,limit,rate,refunds,withdrawals,'
            'approveAbove,dailyLimit,settledOnly,apiVersion,fallbackProvider,events}', null, true),
        ('change_merchant', 'enable',          '{}', '{}', null, true),
        ('change_merchant', 'disable',         '{}', '{}', null, false),
        ('change_merchant', 'rotate_key',      '{overlapMs}', '{}', 'key_hash', true),
        ('change_merchant', 'rotate_read_key', '{overlapMs}', '{}', 'key_hash', true),
        ('change_merchant', 'revoke_read_keys', '{}', '{}', null, false),
        ('change_merchant', 'revoke_old_keys', '{}', '{}', null, false),
        ('change_merchant', 'revoke_all_keys', '{}', '{}', null, false),
        ('change_merchant', 'grant',           '{accountId}', '{allowForeignAccount}', null, true),
        ('change_merchant', 'revoke_grant',    '{accountId}', '{}', null, false),
        ('change_merchant', 'grant_provider',  '{grantedProvider}', '{}', null, true),
        ('change_merchant', 'revoke_provider', '{grantedProvider}', '{}', null, false),
        ('change_merchant', 'erase_customer',  '{customerId}', '{}', null, true),
        ('change_provider', 'add',             '{}', '{providerKind,url,capability,timeoutMs,keyWindowMs,inquiryGraceMs,notFoundFinal,feesPaidBy,payoutsTo,'
            'features,paymentMethods,publicUrl,rate,ratePerMinute,proxy,apiSecret,clientCertificate,ca,proxyLogin}', 'credentials', true),
        ('change_provider', 'set',             '{}', '{url,sameAccount,capability,timeoutMs,keyWindowMs,inquiryGraceMs,notFoundFinal,'
            'maxConcurrency,definiteRefusals,profile,cutOff,zone,folder,feePercent,feeFixed,fetchFrom,fetchEveryMs,feesPaidBy,payoutsTo,otherTraffic,'
            'features,paymentMethods,publicUrl,rate,ratePerMinute,proxy,apiSecret,clientCertificate,ca,proxyLogin}', 'credentials', true),
        ('change_provider', 'test',            '{}', '{}', null, false),
        ('change_provider', 'fetch',           '{}', '{}', null, false),
        ('change_provider', 'refetch',         '{from,to}', '{}', null, true),
        ('change_provider', 'enable',          '{}', '{}', null, true),
        ('change_provider', 'disable',         '{}', '{}', null, false),
        ('change_provider', 'rotate_secret',   '{overlapMs}', '{}', 'event_secret', true),
        ('change_webhook',  'add',             '{webhookUrl}', '{allowPrivate}', 'webhook_secret', true),
        ('change_webhook',  'set',             '{}', '{webhookUrl,allowPrivate}', null, true),
        ('change_webhook',  'rotate_secret',   '{overlapMs}', '{}', 'webhook_secret', true),
        ('change_webhook',  'test',            '{}', '{}', null, false),
        ('change_webhook',  'resend',          '{}', '{eventId}', null, false),
        ('change_webhook',  'remove',          '{}', '{}', null, true),
        ('change_channel',  'add',             '{channelKind,channelUrl}', '{mailFrom,mailTo,allowPrivate}', 'channel_secret', true),
        ('change_channel',  'test',            '{}', '{}', null, false),
        ('change_channel',  'remove',          '{}', '{}', null, true),
        ('change_account',  'open',            '{currency,accountKind}', '{owner}', null, false),
        ('change_account',  'set',             '{}', '{owner}', null, true),
        ('change_account',  'close',           '{}', '{}', null, true),
        ('fund_account',    'fund',            '{}', '{}', null, true),
        ('change_operator', 'add',             '{role}', '{}', 'verifier', true),
        ('change_operator', 'adopt',           '{role}', '{}', null, true),
        ('change_operator', 'reset_password',  '{}', '{}', 'verifier', true),
        ('change_operator', 'role',            '{role}', '{}', null, true),
        ('change_operator', 'enable',          '{}', '{}', null, true),
        ('change_operator', 'disable',         '{}', '{}', null, true),
        ('change_limit',    'set',             '{}', '{}', null, true)
      ) r (kind, change, required, optional, secret, needs_approval)
     where r.kind = wanted_kind and r.change = wanted_change
$$;
revoke all on function tekil.setup_rule(text, text) from public;
