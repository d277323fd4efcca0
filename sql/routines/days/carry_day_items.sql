-- needs: people/answer people/text_problem desk/works_on_desk days/day_problem days/day_checklist
-- Carries checklist items into the next day, or replaces their notes. Without a list it carries every item that has no note yet.
create or replace function tekil.carry_day_items(me tekil.operator, last_day date, items text[], note text) returns jsonb
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    problem constant text := coalesce(case when not tekil.works_on_desk(me.role) then 'not_allowed' end,
                                      tekil.day_problem(last_day), tekil.text_problem(note, 2000, true));
    moment constant timestamptz := clock_timestamp();
    carried bigint;
begin
    if problem is not null then
        return tekil.answer(problem);
    end if;
    insert into tekil.day_carry (day, item, kind, amount_minor, currency, note, operator_id, carried_at)
    select last_day, i.item, i.kind, i.amount_minor, i.currency, carry_day_items.note, me.operator_id, moment
      from tekil.day_checklist(last_day) i
     where items is null and i.note is null or i.item in (select unnest(items))
     order by i.item
    on conflict (item, day) do update
       set amount_minor = excluded.amount_minor, note = excluded.note, operator_id = excluded.operator_id, carried_at = excluded.carried_at;
    get diagnostics carried = row_count;
    return tekil.answer(case when carried = 0 then 'no_change' else 'done' end, jsonb_build_object('count', carried));
end
$$;
revoke all on function tekil.carry_day_items(tekil.operator, date, text[], text) from public;
