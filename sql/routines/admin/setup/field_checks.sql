-- The valid values of setup fields and secrets, and the errors for others.

-- What is wrong with one field's value, or null. Fields of one name have one type, whatever their noun.
create or replace function tekil.setup_field_problem(field text, value jsonb) returns jsonb
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    given constant text := value #>> '{}';
    declared record;
    whole bigint;
begin
    select f.type, f.may_be_null, f.allowed into declared
      from tekil.setup_field f where f.field = setup_field_problem.field limit 1;
    if not found then
        return tekil.setup_problem(field, 'unknown_field');
    elsif given is null then
        return case when not declared.may_be_null then tekil.setup_problem(field, 'required') end;
    end if;

    whole := case when jsonb_typeof(value) = 'number' and given ~ '^[0-9]{1,18}$' then given::bigint end;
    if declared.type in ('whole', 'duration') then
        return case when (whole between declared.allowed[1]::bigint and declared.allowed[2]::bigint) is not true
                    then tekil.setup_problem(field, 'range') || jsonb_build_object(
                        'atLeast', declared.allowed[1]::bigint, 'atMost', declared.allowed[2]::bigint) end;
    end if;

    return tekil.setup_problem(field, case
        when declared.type in ('flag', 'on_off') then case when jsonb_typeof(value) <> 'boolean' then 'choice' end
        when declared.type = 'account' then case when whole is null then 'no_account' end
        when declared.type = 'statuses' then
            case when jsonb_typeof(value) <> 'array' then 'statuses'
                 when exists (select from jsonb_array_elements(value) s
                               where s::text !~ '^4[0-9][0-9]$' or s::text in ('408', '409', '425', '429'))
                 then 'statuses' end
        when jsonb_typeof(value) <> 'string' then 'choice'
        else tekil.setup_text_problem(declared.type, declared.allowed, given) end);
end
$$;

-- The problem of a text that is not a value of this type, or null.
create or replace function tekil.setup_text_problem(type text, allowed text[], given text) returns text
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    host constant text := '(\[[0-9a-fA-F:.]+\]|[A-Za-z0-9._-]+)(:[0-9]{1,5})?';
    address constant text := '[A-Za-z0-9_+=''-]+([.][A-Za-z0-9_+=''-]+)*@[A-Za-z0-9-]+([.][A-Za-z0-9-]+)*';
    port constant int := substring(given from '^[a-z]+://[^/?]*:([0-9]{1,5})(?:[/?]|$)');
    has_port constant boolean := coalesce(port, 1) between 1 and 65535;
    number constant numeric := case when given ~ '^[0-9]{1,15}([.][0-9]{1,4})?$' then given::numeric end;
    is_valid boolean;
begin
    if type = 'decimal' and number > allowed[2]::numeric then
        return 'range';
    end if;
    is_valid := case type
        when 'amount' then number > 0
        when 'decimal' then number is not null
        when 'choice' then given = any (allowed)
        when 'credential' then given = 'new' -- its value comes as the change's secret
        when 'name' then tekil.text_problem(given, 200, true) is null and given !~ '[\t\r\n]'
        when 'bank_text' then given ~ '^[^[:cntrl:]]{3,60}$' and tekil.plain_words(given) ~ '[A-Z0-9]{3}'
        when 'customer_id' then length(given) between 1 and 128
        when 'event_id' then length(given) <= 200
        when 'time' then given ~ '^([01][0-9]|2[0-3]):[0-5][0-9]$'
        when 'date' then tekil.setup_date(given) is not null
        when 'folder' then given ~ '^/[^[:cntrl:]]*$' and length(given) <= 4000
        when 'features' then given <> '' and string_to_array(given, ',') <@ '{authorize,checkout,withdraw}'
        when 'payment_methods' then given ~ '^[a-z0-9_]{1,40}(,[a-z0-9_]{1,40}){0,19}$'
                                and (select count(*) = count(distinct m) from string_to_table(given, ',') m)
        when 'url' then given ~ ('^https?://' || host || '(/[!-~]*)?$') and given !~ '[?#@\\]' and has_port
                    and length(given) <= 2000
        when 'webhook_url' then given ~ ('^https?://' || host || '([/?][!-~]*)?$') and has_port
                            and length(given) <= 2000
        when 'channel_url' then given ~ ('^(https?|smtps?)://' || host || '$') and has_port and length(given) <= 300
        when 'proxy' then given ~ ('^http://' || host || '/?$') and has_port and length(given) <= 300
        when 'mail_address' then given ~ ('^' || address || '$') and length(given) <= 254
        when 'mail_addresses' then given ~ ('^' || address || '( *, *' || address || ')*$') and given !~ '[^,]{255}'
                               and cardinality(string_to_array(given, ',')) <= 20
        when 'currency' then exists (select from tekil.currency c where c.code = given)
        when 'provider' then exists (select from tekil.provider v where v.name = given)
        when 'provider_kind' then exists (select from tekil.provider_kind k where k.kind = given)
        when 'zone' then exists (select from pg_timezone_names z where z.name = given)
        when 'profile' then given ~ '^[^[:cntrl:]]{1,195}[.]toml$' -- a file on the engine's host
                         or exists (select from tekil.settlement_profile p where p.name = given) end;
    -- Most problems have the name of their type.
    return case when is_valid then null
                when type in ('credential', 'provider_kind') then 'choice'
                when type = 'decimal' then 'amount'
                when type = 'name' then 'text'
                when type in ('customer_id', 'event_id', 'provider', 'profile') then 'no_' || replace(type, '_id', '')
                else type end;
end
$$;

-- The facts of a change_invalid refusal: the field to mark, and what is wrong with it. The field `name` is the object's id.
create or replace function tekil.setup_problem(field text, problem text) returns jsonb
    language sql stable
    set search_path = pg_catalog
as $$
    select jsonb_build_object('field', left(field, 100), 'problem', t.problem, 'message', t.message)
      from tekil.setup_problem_text t where t.problem = setup_problem.problem
$$;

-- The problems that a setup change can have. The command line prints the message; the console translates the code.
create or replace view tekil.setup_problem_text as
select * from (values
    ('required', 'a value is required'),
    ('unknown_field', 'this change has no such field'),
    ('choice', 'this is not one of the allowed values'),
    ('range', 'the value is out of range'),
    ('amount', 'enter a positive number with at most 4 decimals'),
    ('text', 'use 1 to 200 characters, without control characters'),
    ('bank_text', 'use up to 60 characters, with a word of at least three letters or digits'),
    ('name', 'use 1 to 63 of a-z, 0-9, _ and -, starting with a letter or a digit'),
    ('login', 'use 1 to 63 of a-z, 0-9, _ and ., starting with a letter; names of the system are reserved'),
    ('taken', 'this name is already in use'),
    ('url', 'use http://host:port/path or https://host/path, without credentials or a query'),
    ('proxy', 'use http://host:port, without credentials or a path'),
    ('not_for_kind', 'a provider of this kind does not have this setting'),
    ('features', 'list authorize, checkout or withdraw, separated by commas'),
    ('payment_methods', 'list 1 to 20 different names of up to 40 of a-z, 0-9 and _, such as card,ideal,sepa_debit'),
    ('webhook_url', 'use an http:// or https:// URL of at most 2000 ASCII characters, without credentials'),
    ('private_address', 'this is a private address; allow private addresses if that is intended'),
    ('channel_url', 'use https://host/path for chat, or smtp://host:port or smtps://host:port for e-mail, without credentials'),
    ('chat_url', 'a chat channel needs an https:// URL'),
    ('smtp_url', 'an e-mail channel needs smtp://host:port or smtps://host:port'),
    ('plain_text', 'plain text is allowed only on loopback; use https://'),
    ('not_for_chat', 'a chat channel does not have this setting'),
    ('mail_address', 'enter one ASCII e-mail address without a display name, such as tekil@example.com'),
    ('mail_addresses', 'list 1 to 20 ASCII e-mail addresses without display names, separated by commas'),
    ('statuses', 'list HTTP statuses from 400 to 499, except 408, 409, 425 and 429'),
    ('time', 'enter a time of day such as 23:00'),
    ('date', 'enter a date such as 2026-03-05 that is not in the future'),
    ('fetch_off', 'fetching is off for this provider; set its start date first'),
    ('fetch_period', 'the period must not begin before the start date of fetching, or end before it begins'),
    ('zone', 'enter a time zone such as Europe/Istanbul'),
    ('folder', 'enter an absolute path that no other provider uses'),
    ('currency', 'enter an ISO 4217 currency code such as TRY'),
    ('no_account', 'there is no open customer or merchant account with this number'),
    ('foreign_account', 'this is another merchant''s account or wallet; check the number, or add --allow-foreign-account'),
    ('default_account', 'this is the merchant''s default account; choose another default account, or none, first'),
    ('in_use', 'this is the default or collection account of an enabled merchant'),
    ('not_empty', 'the account still has a balance, a debt, a reservation or an open refund'),
    ('open_stages', 'an open authorization or checkout will credit this account; capture or cancel it first'),
    ('no_provider', 'there is no provider with this name'),
    ('default_provider', 'this is the merchant''s default provider; choose another default provider first'),
    ('same_provider', 'the default provider and the fallback provider must differ'),
    ('no_checkout', 'a fallback provider must offer checkouts'),
    ('is_fallback', 'this is a merchant''s fallback provider, so it needs checkouts; remove that fallback first'),
    ('internal_provider', 'every merchant may use an internal provider, so it needs no grant'),
    ('shared_provider', 'every merchant may use this provider until it is granted to one; grant it to its owner instead'),
    ('one_merchant', 'payouts can go to a merchant only if exactly one merchant may use this provider'),
    ('pays_merchant', 'this provider pays out to its one merchant; have it pay out to the operator first'),
    ('no_customer', 'this merchant has no payment or wallet with exactly this customer id'),
    ('open_payment', 'this customer has a payment that is still Processing or Unknown'),
    ('open_checkout', 'this customer has an open checkout; cancel it'),
    ('open_hold', 'this customer has an open authorization; capture or cancel it'),
    ('open_withdrawal', 'this customer has a withdrawal that is still Processing or Unknown'),
    ('open_refund', 'this customer has a refund that is still Processing or Unknown'),
    ('open_request', 'an approval request about this customer''s payment or wallet is still open'),
    ('open_debt', 'this customer''s wallet has a debt'),
    ('held_money', 'an open case holds money in this customer''s wallet'),
    ('open_dispute', 'this customer has a dispute that is still open'),
    ('open_case', 'this customer has a case that is open or awaits a refund'),
    ('no_profile', 'there is no settlement profile with this name'),
    ('no_event', 'this merchant has no such event in the last 30 days'),
    ('no_old_key', 'no previous API key is still valid'),
    ('no_webhook', 'this merchant has no webhook'),
    ('has_webhook', 'this merchant already has a webhook'),
    ('no_login', 'PostgreSQL has no login with this name'),
    ('privileged_login', 'this login has administrative rights or belongs to a service'),
    ('external_login', 'Tekil does not manage the password of this login; ask your database administrator'),
    ('secret', 'the key, password or secret is missing or malformed')) p (problem, message);

-- What is wrong with the secret that comes with a change, or null. API keys arrive as SHA-256, passwords as SCRAM verifiers.
-- Credentials arrive encrypted, one for each field that the change marks as new.
create or replace function tekil.setup_secret_problem(kind text, change jsonb, secret bytea) returns jsonb
    language sql stable
    set search_path = pg_catalog
as $$
    select tekil.setup_problem('secret', 'secret')
      from tekil.setup_rule(kind, change ->> 'change') r
     where case r.secret
           when 'key_hash' then length(setup_secret_problem.secret) = 32
               and not exists (select from tekil.merchant m where m.api_key_hash = setup_secret_problem.secret)
               and not exists (select from tekil.merchant_old_key k where k.api_key_hash = setup_secret_problem.secret)
               and not exists (select from tekil.merchant_read_key k where k.api_key_hash = setup_secret_problem.secret)
           when 'event_secret' then length(setup_secret_problem.secret)
               - case when tekil.sealed_for(setup_secret_problem.secret) is null then 0 else 88 end between 16 and 1024
           when 'credentials' then not exists (
               select from tekil.credentials_of(setup_secret_problem.secret) c
                 full join (select n from unnest('{apiSecret,clientCertificate,ca,proxyLogin}'::text[]) n where change ->> n = 'new') f (name)
                      using (name)
                where c.value is null or f.name is null or length(c.value) not between 1 and 66000
                   or c.name <> 'ca' and tekil.sealed_for(c.value) is null)
           when 'webhook_secret' then length(setup_secret_problem.secret)
               - case when tekil.sealed_for(setup_secret_problem.secret) is null then 0 else 88 end between 24 and 64
           when 'channel_secret' then case when setup_secret_problem.secret is null then coalesce(change ->> 'channelKind', 'email') = 'email'
               else tekil.sealed_for(setup_secret_problem.secret) is not null and length(setup_secret_problem.secret) <= 2100 end
           when 'verifier' then encode(setup_secret_problem.secret, 'escape')
               ~ '^SCRAM-SHA-256\$[0-9]{4,7}:[A-Za-z0-9+/]{22}==\$[A-Za-z0-9+/]{43}=:[A-Za-z0-9+/]{43}=$'
           else setup_secret_problem.secret is null end is not true
$$;

-- The day that a setup field names as YYYY-MM-DD. Null unless it lies between 2000 and today in Istanbul, the easternmost zone
-- of a provider that Tekil fetches from.
create or replace function tekil.setup_date(given text) returns date
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    if given !~ '^20[0-9]{2}-[0-9]{2}-[0-9]{2}$' then
        return null;
    end if;
    return case when given::date <= (statement_timestamp() at time zone 'Europe/Istanbul')::date then given::date end;
exception when datetime_field_overflow then
    return null;
end
$$;

-- The credentials that come with a provider change: a JSON object of hex strings. Anything else gives a row without a value.
create or replace function tekil.credentials_of(secret bytea) returns table (name text, value bytea)
    language plpgsql stable strict rows 2
    set search_path = pg_catalog
as $$
begin
    return query select c.key, decode(c.value, 'hex') from jsonb_each_text(convert_from(secret, 'UTF8')::jsonb) c;
exception when data_exception then
    return query select '', null::bytea;
end
$$;

-- The public key that a secret is encrypted for; null if it is not encrypted. The format is that of core/base/sealed_box.h.
create or replace function tekil.sealed_for(secret bytea) returns bytea
    language sql immutable parallel safe
    return case when substr(secret, 1, 8) = '\x007365616c656431'::bytea and length(secret) > 88 then substr(secret, 9, 32) end;
grant execute on function tekil.sealed_for(bytea) to tekil_engine;
