-- The limits above which a request needs a second approver, and the action that changes them.

-- How many people must approve such a request by the limits of now.
create or replace function tekil.deciders_for(kind text, amount_minor bigint, currency text, effect jsonb) returns int
    language sql stable
    set search_path = pg_catalog
as $$
    select case when tekil.exceeds_limit('two_deciders_above', k.kind, null, amount_minor, currency, effect) then 2 else 1 end
      from tekil.action_kind k where k.kind = deciders_for.kind
$$;

-- Whether a request is above a limit on amounts. A bulk request is if its total in any currency is, or if the items of any one kind
-- are above that kind's limit.
create or replace function tekil.exceeds_limit(measure text, kind text, role text, amount_minor bigint, currency text, effect jsonb)
    returns boolean
    language sql stable
    set search_path = pg_catalog
as $$
    select exists (
        select from (select tekil.money_at_stake(amount_minor, effect), currency, kind
                     union all
                     select (t ->> 'atStakeMinor')::bigint, t ->> 'currency', coalesce(t ->> 'kind', kind)
                       from jsonb_array_elements((effect #> '{bulk,totals}') || coalesce(effect #> '{bulk,kinds}', '[]')) t) s (minor, code, limited)
         where (select k.moves_money from tekil.action_kind k where k.kind = exceeds_limit.kind)
           and tekil.is_above(s.minor, s.code, tekil.limit_of(measure, s.limited, role, s.code)))
$$;

-- Whether an amount is above a limit of whole units of its currency. No limit, or no amount: it is not.
create or replace function tekil.is_above(amount_minor bigint, currency text, whole_units bigint) returns boolean
    language sql stable
    set search_path = pg_catalog
as $$
    select coalesce(is_above.amount_minor::numeric > is_above.whole_units::numeric * 10::numeric ^ c.exponent, false)
      from (select 1) one left join tekil.currency c on c.code = is_above.currency
$$;

-- The limit that holds: the currency's own row, else that for every currency. Null: no limit. A bulk kind has the limits of its items.
create or replace function tekil.limit_of(measure text, kind text, role text, currency text) returns bigint
    language plpgsql stable -- keeps its plan between calls, which bulk actions make by the thousand
    set search_path = pg_catalog
as $$
begin
    return (
        select l.value from tekil.action_limit l
         where l.measure = limit_of.measure and l.kind is not distinct from
               coalesce((select k.item_kind from tekil.action_kind k where k.kind = limit_of.kind), limit_of.kind)
           and l.role is not distinct from limit_of.role and (l.currency = limit_of.currency or l.currency is null)
         order by l.currency nulls last limit 1);
end
$$;

-- What limits are held to: the money that a request moves, or that it lets go, whichever is more. A payment that is resolved as charged with a
-- cent gives all the rest back to whoever should have paid.
create or replace function tekil.money_at_stake(amount_minor bigint, effect jsonb) returns bigint
    language sql immutable
    set search_path = pg_catalog
as $$
    select greatest(amount_minor, (effect #>> '{reservation,releasedMinor}')::bigint, (effect ->> 'releasedMinor')::bigint)
$$;

-- What changing a limit would do. Its new value comes as the amount, in the limit's own unit; null: no limit. A limit of
-- whole units may get a row for one currency beside the one for all: its id ends in the currency's code.
create or replace function tekil.look_at_limit(object_id text, value bigint) returns tekil.action_look
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    look tekil.action_look;
    known tekil.action_limit;
    rule tekil.limit_measure;
    coined text := substring(object_id from '^.+[.]([A-Z]{3})$');
    is_new boolean := false;
begin
    select * into known from tekil.action_limit l where l.limit_id = look_at_limit.object_id;
    if not found and exists (select from tekil.currency c where c.code = coined) then
        select * into known from tekil.action_limit l
         where l.limit_id = left(look_at_limit.object_id, -4) and l.currency is null;
        is_new := true;
    end if;
    select * into rule from tekil.limit_measure m where m.measure = known.measure;
    if not found or is_new and rule.unit <> 'whole_units' then
        look.code := 'no_such_object';
        return look;
    end if;
    look.object_id := object_id;
    look.object_version := case when is_new then 0 else known.version end;
    look.amount_minor := value;
    look.currency := coalesce(known.currency, coined);
    look.facts := jsonb_build_object('atLeast', rule.at_least, 'atMost', rule.at_most, 'unit', rule.unit);
    look.code := case when value is null and not rule.may_be_none or value not between rule.at_least and rule.at_most
                      then 'amount_invalid'
                      when not is_new and known.value is not distinct from value then 'no_change' end;
    look.effect := jsonb_build_object('entries', '[]'::jsonb, 'reservation', null, 'providerCall', null,
        'before', jsonb_build_object('limitId', known.limit_id, 'value', known.value, 'unit', rule.unit),
        'after', jsonb_build_object('limitId', object_id, 'value', value, 'unit', rule.unit));
    look.warnings := '[]';
    return look;
end
$$;

-- Gives a limit its new value; one for a single currency may be new.
create or replace function tekil.run_limit(held tekil.action_request) returns tekil.action_run
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    insert into tekil.action_limit (limit_id, measure, kind, role, currency, value)
    select held.object_id, l.measure, l.kind, l.role, held.currency, held.amount_minor
      from tekil.action_limit l where l.limit_id in (held.object_id, left(held.object_id, -4))
     order by l.limit_id <> held.object_id limit 1
    on conflict (limit_id) do update
       set value = excluded.value, version = tekil.action_limit.version + 1, changed_at = clock_timestamp();
    return row ('executed', null, '{}')::tekil.action_run;
end
$$;

-- What changing a person would do. object_id is the login's name or the operator's number; the change is in the evidence:
-- {"change":"disable"}, {"change":"enable"} or {"change":"role","role":"support"}.
create or replace function tekil.look_at_operator(object_id text, evidence jsonb) returns tekil.action_look
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    look tekil.action_look;
    known tekil.operator;
    login text;
    change text := evidence ->> 'change';
    role text := evidence ->> 'role';
begin
    select o.* into known from tekil.operator o
     where look_at_operator.object_id in (o.operator_id::text, o.login) order by o.operator_id desc limit 1;
    if not found then
        look.code := 'no_such_object';
        return look;
    end if;
    login := known.login;
    look.object_id := known.operator_id::text;
    look.object_version := known.version;
    look.facts := jsonb_build_object('login', login, 'role', known.role, 'disabled', known.disabled);
    look.code := case when change is null or change not in ('disable', 'enable', 'role') or (change = 'role') <> (role is not null)
                           or role is not null and not exists (select from tekil.operator_role x
                                                                where x.role = look_at_operator.evidence ->> 'role')
                      then 'change_invalid'
                      when change = 'disable' and known.disabled or change = 'enable' and not known.disabled
                           or change = 'role' and role = known.role then 'no_change' end;
    look.effect := jsonb_build_object('entries', '[]'::jsonb, 'reservation', null, 'providerCall', null,
        'before', jsonb_build_object('login', login, 'role', known.role, 'disabled', known.disabled),
        'after', jsonb_build_object('login', login, 'role', coalesce(role, known.role),
            'disabled', case change when 'disable' then true when 'enable' then false else known.disabled end));
    look.warnings := case when known.role = 'finance' and change <> 'enable'
                               and (select count(*) from tekil.operator o where o.role = 'finance' and not o.disabled) <= 2
                          then '["few_deciders"]' else '[]' end::jsonb;
    return look;
end
$$;
