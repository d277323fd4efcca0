-- needs: people/answer desk/take desk/hand_over desk/note desk/ask_payment audit/write_audit
-- One act on many payments, each with its own answer, event and line in the audit log; the facts count what was done and
-- what was refused, by code. The act is refused where none of them was done. What console.work_on_payments does.
-- An id is the record_id or the item_id of a row of console.inbox.
create or replace function tekil.work_on_payments(me tekil.operator, client_action_id uuid, act text, ids text[], words text)
    returns jsonb
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    moment timestamptz := clock_timestamp();
    my_oid oid := (select r.oid from pg_catalog.pg_roles r where r.rolname = session_user);
    id text;
    kind text;
    one jsonb;
    code text;
    done int := 0;
    refused jsonb := '{}';
    facts jsonb := '{}';
begin
    if coalesce(act not in ('take', 'hand_over', 'note', 'ask_now'), true) or coalesce(cardinality(ids), 0) not between 1 and 1000 then
        return tekil.answer('change_invalid');
    end if;
    -- In one order, as everybody locks them.
    for id in select x.id from unnest(ids) x (id) where x.id is not null group by x.id order by regexp_replace(x.id, '^[a-z]+/', ''), x.id loop
        kind := coalesce(substring(id from '^([a-z]+)/'), case when tekil.desk_object('payment', id) is not null then 'payment'
                                                               when tekil.desk_object('withdrawal', id) is not null then 'withdrawal'
                                                               when tekil.desk_object('refund', id) is not null then 'refund'
                                                               when tekil.desk_object('dispute', id) is not null then 'dispute'
                                                               else 'payment' end);
        id := regexp_replace(id, '^[a-z]+/', '');
        one := case act when 'take' then tekil.take(me, kind, id)
                        when 'hand_over' then tekil.hand_over(me, kind, id, words)
                        when 'note' then tekil.note(me, kind, id, words)
                        else tekil.ask_payment(me, id, moment) end;
        code := one ->> 'code';
        perform tekil.write_audit('person', my_oid, session_user::text, 'desk.' || act, left(kind || ' ' || id, 200), client_action_id,
            jsonb_strip_nulls(jsonb_build_object('outcome', one -> 'outcome', 'code', code,
                'to', case when act = 'hand_over' then left(words, 100) end)));
        if one ->> 'outcome' = 'done' then
            done := done + 1;
        else
            refused := refused || jsonb_build_object(code, coalesce((refused ->> code)::int, 0) + 1);
            facts := facts || (one -> 'facts');
        end if;
    end loop;
    return tekil.answer(case when done > 0 then 'done' else coalesce(code, 'no_such_object') end,
        facts || jsonb_build_object('done', done, 'refused', refused));
end
$$;
revoke all on function tekil.work_on_payments(tekil.operator, uuid, text, text[], text) from public;
