-- needs: people/bound_operator people/answer people/tell_key desk/desk_object desk/works_on_desk
-- Hands what one has taken to somebody else who works on the desk; with no name, gives it back. Of somebody who is
-- disabled or works there no more, anybody on the desk may: what console.hand_over does.
create or replace function tekil.hand_over(me tekil.operator, kind text, object_id text, login text) returns jsonb
    language plpgsql
    set search_path = pg_catalog
as $$
#variable_conflict use_column
declare
    known text := tekil.desk_object(kind, object_id);
    holder bigint;
    heir bigint;
begin
    if not tekil.works_on_desk(me.role) then
        return tekil.answer('not_allowed');
    end if;
    select t.operator_id into holder from tekil.desk_take t
     where t.kind = hand_over.kind and t.object_id = known for no key update;
    if not found or holder <> me.operator_id and exists (select from tekil.operator o where o.operator_id = holder
                                                            and not o.disabled and tekil.works_on_desk(o.role)) then
        return tekil.answer('not_taken');
    end if;
    select o.operator_id into heir from tekil.bound_operator o
     where o.login = hand_over.login and not o.disabled and tekil.works_on_desk(o.role);
    if heir is null and hand_over.login is not null then
        return tekil.answer('no_such_person');
    end if;
    if heir is null then
        delete from tekil.desk_take t where t.kind = hand_over.kind and t.object_id = known;
    else
        update tekil.desk_take t set operator_id = heir, at = clock_timestamp()
         where t.kind = hand_over.kind and t.object_id = known;
    end if;
    if hand_over.kind in ('payment', 'withdrawal') then
        perform tekil.tell_key(known::uuid, jsonb_build_object('act', 'hand_over', 'to', hand_over.login));
    end if;
    return tekil.answer('done');
end
$$;
revoke all on function tekil.hand_over(tekil.operator, text, text, text) from public;
