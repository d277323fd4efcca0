-- needs: people/answer people/text_problem desk/desk_object desk/works_on_desk
-- Writes a note to an inbox item or the handover: what console.note does.
create or replace function tekil.note(me tekil.operator, kind text, object_id text, note text) returns jsonb
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    known text := tekil.desk_object(kind, object_id);
    problem text := tekil.text_problem(note, 4000, true);
begin
    if not tekil.works_on_desk(me.role) then
        return tekil.answer('not_allowed');
    end if;
    if known is null or problem is not null then
        return tekil.answer(case when known is null then 'no_such_object' else problem end);
    end if;
    insert into tekil.desk_note (kind, object_id, note, operator_id, at)
    values (note.kind, known, note.note, me.operator_id, clock_timestamp());
    return tekil.answer('done');
end
$$;
revoke all on function tekil.note(tekil.operator, text, text, text) from public;
