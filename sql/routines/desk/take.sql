-- needs: people/answer people/tell_key desk/desk_object desk/works_on_desk
-- Assigns an inbox item to the caller, where nobody else has: what console.take does.
create or replace function tekil.take(me tekil.operator, kind text, object_id text) returns jsonb
    language plpgsql
    set search_path = pg_catalog
as $$
#variable_conflict use_column
declare
    known text := tekil.desk_object(kind, object_id);
    holder bigint;
begin
    if not tekil.works_on_desk(me.role) then
        return tekil.answer('not_allowed');
    end if;
    if known is null or take.kind = 'handover' then
        return tekil.answer('no_such_object');
    end if;
    insert into tekil.desk_take (kind, object_id, operator_id, at)
    values (take.kind, known, me.operator_id, clock_timestamp()) on conflict do nothing;
    select t.operator_id into holder from tekil.desk_take t where t.kind = take.kind and t.object_id = known;
    if holder <> me.operator_id then
        return tekil.answer('taken_by_other', jsonb_build_object('by', (select o.login from tekil.operator o
                                                                         where o.operator_id = holder)));
    end if;
    if take.kind in ('payment', 'withdrawal') then
        perform tekil.tell_key(known::uuid, '{"act":"take"}');
    end if;
    return tekil.answer('done');
end
$$;
revoke all on function tekil.take(tekil.operator, text, text) from public;
