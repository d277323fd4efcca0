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
revoke all on function tekil.look_at_operator(text, jsonb) from public;
