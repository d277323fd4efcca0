-- needs: people/answer people/text_problem people/uuid_of people/tell_key audit/write_audit desk/works_on_desk desk/undelivered_message desk/retry_message desk/discard_message
-- Retries or discards messages for console.work_on_messages. Each changed message gets an audit row and a timeline event.
create or replace function tekil.work_on_messages(me tekil.operator, client_action_id uuid, act text, ids text[], reason text)
    returns jsonb
    language plpgsql
    set search_path = pg_catalog
    set jit = off
as $$
declare
    problem constant text := tekil.text_problem(reason, 500, act = 'discard');
    wanted constant int := (select count(distinct x.id) from unnest(ids) x (id));
    message record;
    facts jsonb;
    done int := 0;
begin
    if not tekil.works_on_desk(me.role) then
        return tekil.answer('not_allowed');
    elsif coalesce(act not in ('retry', 'discard'), true) or wanted not between 1 and 5000 then
        return tekil.answer('change_invalid');
    elsif problem is not null then
        return tekil.answer(problem);
    end if;
    for message in
        select i.id, m.*
          from (select distinct x.id, split_part(x.id, ':', 1) as stage, substr(x.id, strpos(x.id, ':') + 1) as message_id
                  from unnest(ids) x (id)) i
         cross join lateral (select u.stage, u.message_id, u.operation_id, u.sequence, u.type, u.tries
                               from tekil.undelivered_message u
                              where u.stage = i.stage and u.message_id = i.message_id
                                and (u.stage = 'queue' or u.operation_id = tekil.uuid_of(left(i.message_id, 36))) offset 0) m
         order by m.operation_id, m.sequence
    loop
        continue when not (case act
            when 'retry' then tekil.retry_message(message.stage, message.message_id, message.operation_id, message.sequence)
            else tekil.discard_message(message.stage, message.message_id, message.operation_id, message.sequence) end);
        done := done + 1;
        facts := jsonb_strip_nulls(jsonb_build_object('stage', message.stage, 'type', message.type, 'tries', message.tries,
            'reason', nullif(reason, '')));
        perform tekil.write_audit('person', me.login_oid, session_user::text, 'message.' || act, left('message ' || message.id, 200),
            client_action_id, facts);
        perform tekil.tell_key(message.operation_id, facts || jsonb_build_object('act', act || '_message'));
    end loop;
    return tekil.answer(case when done > 0 then 'done' else 'object_state' end,
        jsonb_build_object('done', done, 'skipped', wanted - done));
end
$$;
revoke all on function tekil.work_on_messages(tekil.operator, uuid, text, text[], text) from public;
