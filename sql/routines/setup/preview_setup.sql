-- needs: setup/setup_rule setup/setup_field_problem setup/setup_entry setup/merchant_change setup/provider_change setup/webhook_change setup/channel_change setup/account_change setup/operator_change setup/setup_context setup/preview_funding customers/customer_erasure actions/look_at_operator actions/look_at_limit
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
          where fields ? f and p is not null limit 1));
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
revoke all on function tekil.preview_setup(text, text, bigint, jsonb) from public;
