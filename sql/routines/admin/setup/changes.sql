-- Every change of the setup is validated by tekil.preview_setup, and applied at once or after approval.

-- The one list of setup changes. A change is a JSON object: {"change":"set", …fields}; see fields.sql for those.
-- `secret` names what must come with it. In the console, a change needs approval unless it only takes a right away or
-- cannot affect money. No row: no such change.
create or replace function tekil.setup_rule(wanted_kind text, wanted_change text)
    returns table (required text[], optional text[], secret text, needs_approval boolean)
    language sql stable rows 1
    set search_path = pg_catalog
as $$
    select array(select f.field from tekil.setup_field f
                  where 'change_' || f.noun = r.kind and r.change || '!' = any (f.changes) order by f.place),
           array(select f.field from tekil.setup_field f
                  where 'change_' || f.noun = r.kind and r.change = any (f.changes) order by f.place),
           r.secret, r.needs_approval
      from (values
        ('change_merchant', 'add',              'key_hash',       true),
        ('change_merchant', 'set',              null,             true),
        ('change_merchant', 'enable',           null,             true),
        ('change_merchant', 'disable',          null,             false),
        ('change_merchant', 'rotate_key',       'key_hash',       true),
        ('change_merchant', 'rotate_read_key',  'key_hash',       true),
        ('change_merchant', 'revoke_read_keys', null,             false),
        ('change_merchant', 'revoke_old_keys',  null,             false),
        ('change_merchant', 'revoke_all_keys',  null,             false),
        ('change_merchant', 'grant',            null,             true),
        ('change_merchant', 'revoke_grant',     null,             false),
        ('change_merchant', 'grant_provider',   null,             true),
        ('change_merchant', 'revoke_provider',  null,             false),
        ('change_merchant', 'erase_customer',   null,             true),
        ('change_provider', 'add',              'credentials',    true),
        ('change_provider', 'set',              'credentials',    true),
        ('change_provider', 'test',             null,             false),
        ('change_provider', 'fetch',            null,             false),
        ('change_provider', 'refetch',          null,             true),
        ('change_provider', 'enable',           null,             true),
        ('change_provider', 'disable',          null,             false),
        ('change_provider', 'rotate_secret',    'event_secret',   true),
        ('change_webhook',  'add',              'webhook_secret', true),
        ('change_webhook',  'set',              null,             true),
        ('change_webhook',  'enable',           null,             true),
        ('change_webhook',  'rotate_secret',    'webhook_secret', true),
        ('change_webhook',  'test',             null,             false),
        ('change_webhook',  'resend',           null,             false),
        ('change_webhook',  'remove',           null,             true),
        ('change_channel',  'add',              'channel_secret', true),
        ('change_channel',  'test',             null,             false),
        ('change_channel',  'remove',           null,             true),
        ('change_account',  'open',             null,             false),
        ('change_account',  'set',              null,             true),
        ('change_account',  'close',            null,             true),
        ('fund_account',    'fund',             null,             true),
        ('change_operator', 'add',              'verifier',       true),
        ('change_operator', 'adopt',            null,             true),
        ('change_operator', 'reset_password',   'verifier',       true),
        ('change_operator', 'role',             null,             true),
        ('change_operator', 'enable',           null,             true),
        ('change_operator', 'disable',          null,             true),
        ('change_limit',    'set',              null,             true)
      ) r (kind, change, secret, needs_approval)
     where r.kind = wanted_kind and r.change = wanted_change
$$;

-- Validates a setup change and returns the settings that it changes, before and after. The effect's hash covers both, so a
-- request is stale once somebody else changes one of them. The members kind, text and files are the request's evidence.
create or replace function tekil.preview_setup(kind text, object_id text, amount_minor bigint, evidence jsonb)
    returns tekil.action_look
    language plpgsql stable
    set search_path = pg_catalog
    set jit = off
as $$
declare
    look tekil.action_look;
    object_kind text := (select k.object from tekil.action_kind k where k.kind = preview_setup.kind);
    change text := evidence ->> 'change';
    rule record;
    fields jsonb;
    known jsonb;
    account tekil.account;
    is_new boolean := change in ('add', 'adopt', 'open');
    result record;
    context record;
begin
    if kind = 'change_limit' then
        return tekil.look_at_limit(object_id, amount_minor);
    elsif kind = 'change_operator' and coalesce(change, '') not in ('add', 'adopt', 'reset_password') then
        return tekil.look_at_operator(object_id, evidence);
    elsif kind = 'fund_account' then
        return tekil.preview_funding(object_id, amount_minor);
    end if;
    look.code := 'change_invalid';
    select * into rule from tekil.setup_rule(kind, change);
    if not found or amount_minor is not null then
        look.facts := tekil.setup_problem('change', 'choice');
        return look;
    end if;
    fields := evidence - '{change,kind,text,files}'::text[];
    if object_kind = 'account' then
        select * into account from tekil.account a where a.account_id = case when object_id ~ '^[0-9]{1,18}$' then object_id::bigint end;
    else
        -- An operator's request is stored under the operator's number.
        select e.settings into known from tekil.setup_entry e
         where e.noun = object_kind and object_id in (e.id, e.settings ->> 'operatorId');
    end if;
    if object_kind = 'webhook' and not exists (select from tekil.merchant m where m.name = object_id)
       or object_kind <> 'webhook' and not is_new and known is null and account.account_id is null then
        look.code := 'no_such_object';
        return look;
    end if;
    look.facts := coalesce(
        case when change = 'add' and object_kind in ('merchant', 'provider', 'channel') then tekil.setup_problem('name',
            case when coalesce(object_id, '') !~ '^[a-z0-9][a-z0-9_-]{0,62}$' then 'name' when known is not null then 'taken' end) end,
        (select tekil.setup_problem(f, 'required') from unnest(rule.required) f where fields ->> f is null limit 1),
        (select tekil.setup_problem(f, 'unknown_field') from jsonb_object_keys(fields) f
          where f <> all (rule.required || rule.optional) limit 1),
        (select p from unnest(rule.required || rule.optional) f, tekil.setup_field_problem(f, fields -> f) p
          where fields ? f and p is not null
            -- An earlier release may have stored a value that is out of range. It blocks no other edit.
            and (p ->> 'problem' = 'range' and fields -> f = known -> f) is not true limit 1));
    if look.facts is not null then
        return look;
    end if;
    if change in ('enable', 'disable') then
        fields := jsonb_build_object('disabled', change = 'disable');
    end if;
    case
        when change = 'erase_customer' then result := tekil.customer_erasure((known ->> 'merchantId')::bigint, fields ->> 'customerId');
        when object_kind = 'merchant' then result := tekil.merchant_change(change, fields, known);
        when object_kind = 'provider' then result := tekil.provider_change(change, fields, known);
        when object_kind = 'webhook' then result := tekil.webhook_change(change, fields, known);
        when object_kind = 'channel' then result := tekil.channel_change(change, fields, known);
        when object_kind = 'account' then result := tekil.account_change(change, fields, account);
        else result := tekil.operator_change(object_id, change, fields, known);
    end case;
    if result.problem is not null then
        look.facts := result.problem;
        return look;
    end if;
    look.object_id := coalesce(case when not is_new then known ->> 'operatorId' end, account.account_id::text, object_id);
    context := tekil.setup_context(object_kind, change, fields, known, account);
    look.object_version := context.version;
    look.facts := '{}';
    look.warnings := context.warnings;
    select jsonb_build_object('entries', '[]'::jsonb, 'reservation', null, 'providerCall', null,
               'setup', jsonb_build_object('change', change, 'name', coalesce(known ->> 'login', look.object_id)),
               'details', context.details,
               'before', coalesce(jsonb_object_agg(a.key, result.before -> a.key), '{}'),
               'after', coalesce(jsonb_object_agg(a.key, a.value), '{}')),
           case when count(*) = 0 then 'no_change' end
      into look.effect, look.code
      from jsonb_each(result.after) a
     where case when a.key = 'owner' then fields ->> 'owner' is distinct from account.owner_name
                else a.value <> coalesce(result.before -> a.key, 'null') end;
    return look;
end
$$;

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
        facts := jsonb_build_object('discarded', tekil.remove_webhook(look.object_id));
    elsif kind = 'change_webhook' and action = 'test' then
        perform tekil.send_test_event(m.merchant_id) from tekil.merchant m where m.name = look.object_id;
    elsif kind = 'change_webhook' and change ? 'eventId' then
        perform tekil.resend_event(m.merchant_id, tekil.find_event(m.merchant_id, change ->> 'eventId'))
           from tekil.merchant m where m.name = look.object_id;
    elsif kind = 'change_webhook' and action = 'resend' then
        perform tekil.retry_webhooks(m.merchant_id, null) from tekil.merchant m where m.name = look.object_id;
    elsif kind = 'change_webhook' then
        select e.* into endpoint from tekil.webhook_endpoint e join tekil.merchant m using (merchant_id) where m.name = look.object_id;
        result := tekil.set_webhook(look.object_id, coalesce(change ->> 'webhookUrl', case action when 'set' then endpoint.url end),
            coalesce((change ->> 'allowPrivate')::boolean, endpoint.allow_private, false), secret,
            interval '1 millisecond' * coalesce((change ->> 'overlapMs')::bigint, 0));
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
                when result = 'partly' then row ('executed', 'needs_superuser', facts || '{"keepsLoginRights":true}')::tekil.action_run
                when exists (select from tekil.action_code c where c.code = result) then row ('failed', result, facts)::tekil.action_run
                else row ('failed', 'not_posted', facts)::tekil.action_run end;
end
$$;

-- Validates and applies a setup change without approval. The caller has checked the right to do so, and writes the audit row.
create or replace function tekil.apply_setup_now(kind text, object_id text, amount_minor bigint, change jsonb, secret bytea,
    id uuid, made_by text, out answer jsonb, out act text, out subject text, out facts jsonb)
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    look tekil.action_look;
    problem jsonb := tekil.setup_secret_problem(kind, change, secret);
    run tekil.action_run;
begin
    perform tekil.lock_setup(kind, object_id);
    look := tekil.preview_setup(kind, object_id, amount_minor, change);
    if kind = 'change_operator' and look.code = 'no_change' then -- the login's rights may still need a repair
        look.code := null;
    end if;
    if look.code is not null or problem is not null then
        answer := tekil.answer(coalesce(look.code, 'change_invalid'), case when look.code is null then problem else look.facts end);
        return;
    end if;
    run := tekil.apply_setup(kind, look, change, secret, id, made_by);
    answer := tekil.answer(case run.state when 'executed' then 'done' else run.code end, run.facts);
    if run.state = 'executed' then
        select a.act, a.subject, a.facts into act, subject, facts from tekil.setup_audit(kind, look, change, run.facts) a;
    end if;
end
$$;

-- A setup change by the database's owner, which needs no approval. Returns an answer like that of a console function.
create or replace function tekil.change_setup_as_owner(kind text, object_id text, amount_minor bigint, change jsonb,
    secret bytea, made_by text) returns jsonb
    language sql
    set search_path = pg_catalog
as $$
    select tekil.change_setup_as(null, kind, object_id, amount_minor, change, secret, made_by)
$$;

-- The same for a command that has its own name in the audit log, such as merchant.refunds.
create or replace function tekil.change_setup_as(act text, kind text, object_id text, amount_minor bigint, change jsonb,
    secret bytea, made_by text) returns jsonb
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    done record := tekil.apply_setup_now(kind, object_id, amount_minor, change, secret, gen_random_uuid(), made_by);
    is_repeat constant boolean := done.answer ->> 'code' = 'no_change';
    unknown_methods constant text := tekil.unknown_payment_methods(change ->> 'paymentMethods');
begin
    if is_repeat and kind in ('change_merchant', 'change_provider') then -- it prints the same number as the first
        done.answer := jsonb_set(done.answer, '{facts}', (
            select jsonb_build_object(e.noun || 'Id', e.settings -> (e.noun || 'Id'))
              from tekil.setup_entry e where e.noun = replace(kind, 'change_', '') and e.id = object_id));
    end if;
    if unknown_methods is not null and done.answer ->> 'code' in ('done', 'no_change') then
        done.answer := jsonb_set(done.answer, '{facts,unknownMethods}', to_jsonb(unknown_methods));
    end if;
    -- Three commands are logged even if they change nothing.
    if done.act is not null or is_repeat and act in ('merchant.grant', 'merchant.webhook', 'provider.settlement') then
        perform tekil.write_audit('owner', null, made_by, coalesce(act, done.act),
            coalesce(split_part(act, '.', 1) || ' ' || object_id, done.subject), null,
            coalesce(done.facts, (done.answer -> 'facts') || '{"before": {}, "after": {}}'));
    end if;
    return done.answer;
end
$$;

-- Submits a setup change for approval. The secret is kept apart from the request until that ends.
create or replace function tekil.request_setup(me tekil.operator, kind text, object_id text, amount_minor bigint, change jsonb,
    secret bytea, reason text) returns jsonb
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    evidence jsonb := case kind when 'change_limit' then '{}' else change end;
    look tekil.action_look := tekil.look_at_action(kind, object_id, amount_minor, evidence);
    problem jsonb := tekil.setup_secret_problem(kind, change, secret);
    answer jsonb;
begin
    if look.code is not null then
        return tekil.answer(look.code, look.facts);
    elsif problem is not null then
        return tekil.answer('change_invalid', problem);
    end if;
    answer := tekil.request_action(me, kind, object_id, look.object_version, look.effect_hash, amount_minor, 'setup', reason, evidence);
    insert into tekil.request_secret (request_id, secret)
    select (answer #>> '{request,requestId}')::uuid, request_setup.secret
     where answer ->> 'outcome' = 'done' and request_setup.secret is not null;
    return answer;
end
$$;

-- Executes an approved setup request, and audits it with its requester and approvers.
create or replace function tekil.run_setup(held tekil.action_request, posted_by text) returns tekil.action_run
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    secret bytea := (select s.secret from tekil.request_secret s where s.request_id = held.request_id);
    problem jsonb := tekil.setup_secret_problem(held.kind, held.evidence, secret);
    look tekil.action_look := row (null, null, held.object_id, null, held.object_version, held.amount_minor, held.currency,
        held.effect, held.effect_hash, null);
    run tekil.action_run;
begin
    if problem is not null then
        return row ('failed', 'change_invalid', problem)::tekil.action_run;
    end if;
    run := tekil.apply_setup(held.kind, look, held.evidence, secret, held.request_id, posted_by);
    perform tekil.write_audit('engine', null, 'engine', a.act, a.subject, null, a.facts || jsonb_build_object(
                'requestId', held.request_id,
                'requestedBy', (select o.login from tekil.operator o where o.operator_id = held.requested_by),
                'approvedBy', array(select o.login from tekil.action_decision d join tekil.operator o on o.operator_id = d.decided_by
                                     where d.request_id = held.request_id order by d.at)))
       from tekil.setup_audit(held.kind, look, held.evidence, run.facts) a where run.state = 'executed';
    return run;
end
$$;

-- The guided setup of a database without operators: all changes are applied, or none. Each is an object of kind, name,
-- amountMinor, change and secret (hex). Funding and merchants use the account that was opened before them.
-- The kind set_zone names the ledger's time zone.
-- With only_check, the changes are validated independently and nothing is applied. A refusal's facts name the change by `index`.
create or replace function tekil.first_setup(changes jsonb, only_check boolean, made_by text) returns jsonb
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    item jsonb;
    item_index int;
    change jsonb;
    look tekil.action_look;
    answer jsonb;
    made jsonb := '{}';
begin
    perform from tekil.operator_role r where r.role = 'admin' for update; -- one guided setup at a time
    if exists (select from tekil.operator) then
        return tekil.answer('not_allowed');
    end if;
    for item, item_index in select c.value, c.ordinality - 1 from jsonb_array_elements(changes) with ordinality c loop
        change := (item -> 'change') - 'simulated';
        if item ->> 'kind' = 'change_merchant' then
            change := change || jsonb_build_object('defaultAccountId', made -> 'accountId');
        end if;
        if item ->> 'kind' = 'set_zone' then
            continue when only_check;
            continue when tekil.set_ledger_zone(item ->> 'name', made_by);
            answer := tekil.answer('change_invalid', '{"field": "name", "problem": "zone"}');
        elsif only_check then
            look := tekil.preview_setup(item ->> 'kind', item ->> 'name', null, change);
            answer := tekil.answer(coalesce(look.code, 'done'), look.facts);
        else
            answer := tekil.change_setup_as_owner(item ->> 'kind',
                case item ->> 'kind' when 'fund_account' then made ->> 'accountId' else item ->> 'name' end,
                (item ->> 'amountMinor')::bigint, change, decode(item ->> 'secret', 'hex'), made_by);
        end if;
        if answer ->> 'outcome' <> 'done' then
            raise exception using errcode = 'TK004';
        end if;
        made := made || (answer -> 'facts');
        update tekil.provider v set simulated = true
         where not only_check and item #> '{change,simulated}' = 'true' and v.name = item ->> 'name';
    end loop;
    return tekil.answer('done', made);
exception when sqlstate 'TK004' then
    return jsonb_set(answer, '{facts,index}', to_jsonb(item_index));
end
$$;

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

-- The action, subject and facts of an applied setup change, for its audit row. `made` holds the number of a new object.
create or replace function tekil.setup_audit(kind text, look tekil.action_look, change jsonb, made jsonb, out act text,
    out subject text, out facts jsonb)
    language sql stable
    set search_path = pg_catalog
as $$
    select k.object || '.' || case when k.kind = 'fund_account' then 'credit'
                                   when k.object = 'provider' and change ->> 'change' = 'rotate_secret' then 'events_secret'
                                   else coalesce(change ->> 'change', 'set') end,
           k.object || ' ' || coalesce(made ->> 'accountId', look.effect #>> '{setup,name}', look.effect #>> '{after,login}', look.object_id),
           made || jsonb_build_object('before', look.effect -> 'before', 'after', look.effect -> 'after')
               || case k.kind when 'fund_account' then jsonb_build_object('amountMinor', look.amount_minor, 'currency', look.currency)
                              else '{}' end
      from tekil.action_kind k where k.kind = setup_audit.kind
$$;
