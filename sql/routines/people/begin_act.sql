-- needs: people/caller people/standing people/answer people/end_act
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
revoke all on function tekil.begin_act(uuid, text, jsonb) from public;
