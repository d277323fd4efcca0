-- needs: setup/setup_problem setup/setup_date people/text_problem
-- What is wrong with one field's value, or null. JSON null clears a field that may be empty.
create or replace function tekil.setup_field_problem(field text, value jsonb) returns jsonb
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    given text := value #>> '{}';
    host constant text := '(\[[0-9a-fA-F:.]+\]|[A-Za-z0-9._-]+)(:[0-9]{1,5})?';
    address constant text := '[A-Za-z0-9_+=''-]+([.][A-Za-z0-9_+=''-]+)*@[A-Za-z0-9-]+([.][A-Za-z0-9-]+)*';
    has_port boolean := coalesce(substring(given from '^[a-z]+://[^/?]*:([0-9]{1,5})(?:[/?]|$)')::int, 1) between 1 and 65535;
    bounds int8range := case field
        when 'timeoutMs' then '[100,120000]' when 'keyWindowMs' then '[1,31536000000]' when 'inquiryGraceMs' then '[0,86400000]'
        when 'overlapMs' then '[0,2592000000]' when 'maxConcurrency' then '[1,1024]' when 'rate' then '[1,1000000]'
        when 'ratePerMinute' then '[1,1000000]' when 'fetchEveryMs' then '[60000,86400000]' when 'apiVersion' then '[1,2]' end::int8range;
    whole bigint := case when jsonb_typeof(value) = 'number' and given ~ '^[0-9]{1,18}$' then given::bigint end;
    decimal_value numeric := case when jsonb_typeof(value) = 'string' and given ~ '^[0-9]{1,15}([.][0-9]{1,4})?$' then given::numeric end;
begin
    if given is null then
        return case when field <> all ('{limit,rate,owner,profile,cutOff,zone,folder,feePercent,feeFixed,ratePerMinute,proxy,fetchFrom}')
                         and field <> all ('{apiSecret,clientCertificate,ca,proxyLogin,features,publicUrl,approveAbove,dailyLimit,defaultAccountId}')
                         and field <> all ('{paymentMethods,fallbackProvider}')
                    then tekil.setup_problem(field, 'required') end;
    elsif bounds is not null then
        return case when (whole <@ bounds) is not true
                    then tekil.setup_problem(field, 'range') || jsonb_build_object('atLeast', lower(bounds), 'atMost', upper(bounds) - 1) end;
    end if;
    return tekil.setup_problem(field, case
        when field in ('refunds', 'withdrawals', 'settledOnly', 'events', 'notFoundFinal', 'sameAccount', 'allowPrivate', 'allowForeignAccount') then
            case when jsonb_typeof(value) <> 'boolean' then 'choice' end
        when field in ('accountId', 'defaultAccountId') then case when whole is null then 'no_account' end
        when field = 'definiteRefusals' then
            case when jsonb_typeof(value) <> 'array' then 'statuses'
                 when exists (select from jsonb_array_elements(value) s
                               where s::text !~ '^4[0-9][0-9]$' or s::text in ('408', '409', '425', '429')) then 'statuses' end
        when jsonb_typeof(value) <> 'string' then 'choice'
        when field = 'limit' then case when (decimal_value > 0) is not true then 'amount' end
        when field in ('approveAbove', 'dailyLimit') then case when decimal_value is null then 'amount' end
        when field in ('feePercent', 'feeFixed') then
            case when decimal_value is null then 'amount'
                 when decimal_value > case field when 'feePercent' then 100 else 10000 end then 'range' end
        when field = 'features' then case when given = '' or not string_to_array(given, ',') <@ '{authorize,checkout,withdraw}' then 'features' end
        when field = 'paymentMethods' then
            case when given !~ '^[a-z0-9_]{1,40}(,[a-z0-9_]{1,40}){0,19}$'
                      or (select count(*) <> count(distinct m) from string_to_table(given, ',') m) then 'payment_methods' end
        when field in ('url', 'publicUrl') then
            case when given !~ ('^https?://' || host || '(/[!-~]*)?$') or given ~ '[?#@\\]' or not has_port or length(given) > 2000 then 'url' end
        when field = 'proxy' then case when given !~ ('^http://' || host || '/?$') or not has_port or length(given) > 300 then 'proxy' end
        when field in ('apiSecret', 'clientCertificate', 'ca', 'proxyLogin') then case when given <> 'new' then 'choice' end
        when field = 'providerKind' then case when not exists (select from tekil.provider_kind k where k.kind = given) then 'choice' end
        when field = 'webhookUrl' then
            case when given !~ ('^https?://' || host || '([/?][!-~]*)?$') or not has_port or length(given) > 2000 then 'webhook_url' end
        when field = 'channelKind' then case when given not in ('chat', 'teams', 'discord', 'email') then 'choice' end
        when field = 'channelUrl' then
            case when given !~ ('^(https?|smtps?)://' || host || '$') or not has_port or length(given) > 300 then 'channel_url' end
        when field = 'mailFrom' then case when given !~ ('^' || address || '$') or length(given) > 254 then 'mail_address' end
        when field = 'mailTo' then
            case when given !~ ('^' || address || '( *, *' || address || ')*$') or given ~ '[^,]{255}'
                      or cardinality(string_to_array(given, ',')) > 20 then 'mail_addresses' end
        when field = 'capability' then case when given not in ('idempotent,inquiry', 'idempotent', 'inquiry', 'none') then 'choice' end
        when field in ('feesPaidBy', 'payoutsTo') then case when given not in ('operator', 'merchant') then 'choice' end
        when field = 'otherTraffic' then case when given not in ('none', 'expected') then 'choice' end
        when field = 'accountKind' then case when given not in ('customer', 'merchant') then 'choice' end
        when field = 'role' then case when not exists (select from tekil.operator_role r where r.role = given) then 'choice' end
        when field = 'currency' then case when not exists (select from tekil.currency c where c.code = given) then 'currency' end
        when field in ('provider', 'grantedProvider', 'fallbackProvider') then
            case when not exists (select from tekil.provider v where v.name = given) then 'no_provider' end
        when field = 'profile' then case when not exists (select from tekil.settlement_profile p where p.name = given) then 'no_profile' end
        when field = 'owner' then case when tekil.text_problem(given, 200, true) is not null or given ~ '[\t\r\n]' then 'text' end
        when field = 'customerId' then case when length(given) not between 1 and 128 then 'no_customer' end
        when field = 'eventId' then case when length(given) > 200 then 'no_event' end
        when field = 'cutOff' then case when given !~ '^([01][0-9]|2[0-3]):[0-5][0-9]$' then 'time' end
        when field in ('fetchFrom', 'from', 'to') then case when tekil.setup_date(given) is null then 'date' end
        when field = 'zone' then case when not exists (select from pg_timezone_names z where z.name = given) then 'zone' end
        when field = 'folder' then case when given !~ '^/[^[:cntrl:]]*$' or length(given) > 4000 then 'folder' end
        else 'unknown_field' end);
end
$$;
revoke all on function tekil.setup_field_problem(text, jsonb) from public;
