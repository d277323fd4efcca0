-- What every console function shares: who calls it, that its client id takes effect once, and the form of its result.

-- The first half of a person's act: null to go on, else the answer. The same id with the same content gets its first
-- answer; with another content, or from another login, it is refused. Whoever comes at the same time waits for the first.
create or replace function tekil.begin_act(client_action_id uuid, act text, content jsonb) returns jsonb
    language plpgsql
    set search_path = pg_catalog
as $$
#variable_conflict use_column
declare
    me tekil.operator := tekil.caller();
    my_oid oid := (select r.oid from pg_catalog.pg_roles r where r.rolname = session_user);
    hash bytea := sha256(convert_to(jsonb_build_array(act, content)::text, 'UTF8'));
    kept tekil.client_action;
    made int;
    answer jsonb;
begin
    -- An older snapshot would show people, limits and objects as they were.
    if current_setting('transaction_isolation') <> 'read committed' then
        raise exception 'acts run at READ COMMITTED' using errcode = '25001';
    end if;
    if begin_act.client_action_id is null then
        return tekil.answer('id_missing');
    end if;
    insert into tekil.client_action (client_action_id, login_oid, operator_id, act, content_hash, at)
    values (begin_act.client_action_id, my_oid, me.operator_id, begin_act.act, hash, clock_timestamp())
    on conflict do nothing;
    get diagnostics made = row_count;
    if made = 1 then
        if tekil.standing(me) is null then
            return null;
        end if;
        answer := tekil.answer(tekil.standing(me));
        perform tekil.end_act(begin_act.client_action_id, act, session_user::text, answer, '{}');
        return answer;
    end if;
    select * into kept from tekil.client_action c where c.client_action_id = begin_act.client_action_id;
    if kept.content_hash = hash
       and (kept.operator_id = me.operator_id or kept.operator_id is null and kept.login_oid = my_oid) then
        return kept.answer;
    end if;
    answer := tekil.answer('other_content');
    perform tekil.write_audit('person', my_oid, session_user::text, begin_act.act, session_user::text,
        begin_act.client_action_id, jsonb_build_object('outcome', 'refused', 'code', 'other_content'));
    return answer;
end
$$;

-- The second half: the answer is kept with the act's id, and the act is audited, also where it was refused.
create or replace function tekil.end_act(client_action_id uuid, act text, subject text, answer jsonb, facts jsonb)
    returns void
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    update tekil.client_action c set answer = end_act.answer where c.client_action_id = end_act.client_action_id;
    perform tekil.write_audit('person', (select r.oid from pg_catalog.pg_roles r where r.rolname = session_user),
        session_user::text, end_act.act, coalesce(nullif(left(end_act.subject, 200), ''), '?'), end_act.client_action_id,
        jsonb_strip_nulls(jsonb_build_object('outcome', answer -> 'outcome', 'code', answer -> 'code',
            'requestId', answer -> 'request' -> 'requestId', 'state', answer -> 'request' -> 'state') || facts));
end
$$;

-- What a console function answers: its outcome and message by the code, and the request that it is about.
create or replace function tekil.answer(code text, facts jsonb default '{}', request_id uuid default null) returns jsonb
    language plpgsql stable -- keeps its plan between calls, which bulk actions make by the thousand
    set search_path = pg_catalog
as $$
begin
    return (
        select jsonb_build_object('outcome', c.outcome, 'code', c.code, 'message', c.message,
                   'facts', coalesce(answer.facts, '{}'),
                   'request', (select jsonb_build_object('requestId', r.request_id, 'requestVersion', r.version,
                                          'effectHash', r.effect_hash, 'state', r.state)
                                 from tekil.action_request r where r.request_id = answer.request_id))
          from tekil.action_code c where c.code = answer.code);
end
$$;

-- The operator of this session; SET ROLE changes nothing. All null: not an operator.
create or replace function tekil.caller() returns tekil.operator
    language sql stable
    set search_path = pg_catalog
as $$
    select o from tekil.operator o
     where o.operator_id = (select b.operator_id from tekil.bound_operator b where b.login = session_user)
$$;

-- Why a person may not act at all; null where they may.
create or replace function tekil.standing(who tekil.operator) returns text
    language sql immutable
    set search_path = pg_catalog
as $$
    select case when (who).operator_id is null then 'not_an_operator' when (who).disabled then 'operator_disabled' end
$$;

-- Adds an operator's action to the history of a payment's or withdrawal's key.
create or replace function tekil.tell_key(operation_id uuid, facts jsonb) returns void
    language plpgsql -- keeps its plan between calls, which bulk actions make by the thousand
    set search_path = pg_catalog
as $$
begin
    insert into tekil.key_event (merchant_id, idempotency_key, operation_id, kind, facts)
    select p.merchant_id, p.idempotency_key, p.operation_id, 'operator_act',
           jsonb_build_object('by', session_user::text) || tell_key.facts
      from tekil.message_owner p where p.operation_id = tell_key.operation_id;
end
$$;

-- Notifies consoles when approval requests, cases or alarms change. They then need not read these after every payment,
-- and a minimized window, which reads nothing else, still learns of an alarm. The payload is the topic: 'work' or 'alarms'.
-- PostgreSQL sends equal notifications of one transaction once. Ordinary payments write none of these tables.
create or replace function tekil.notify_consoles() returns trigger
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    perform pg_notify('tekil_changed', topic) from unnest(tg_argv) topic;
    return null;
end
$$;

-- Whether a person of this role works on the desk.
create or replace function tekil.works_on_desk(role text) returns boolean
    language plpgsql immutable -- keeps its plan between calls, which bulk actions make by the thousand
    set search_path = pg_catalog
as $$
begin
    return coalesce(role in ('operations', 'finance'), false);
end
$$;
