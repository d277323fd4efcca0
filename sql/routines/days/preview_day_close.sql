-- needs: days/parse_day days/day_problem days/days_to_close days/day_checklist
-- What closing a day would do. The effect has the carried items as they were when they were carried, and no live amounts, so that
-- neither later traffic nor the resolution of an item makes a request stale. The notes are in `details`, which support cannot read.
create or replace function tekil.preview_day_close(object_id text) returns tekil.action_look
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    last_day constant date := tekil.parse_day(object_id);
    look tekil.action_look;
    open_items bigint;
begin
    look.code := tekil.day_problem(last_day);
    if look.code is not null then
        return look;
    end if;
    select count(*) into open_items from tekil.day_checklist(last_day) i where i.note is null;
    if open_items > 0 then
        look.code := 'items_open';
        look.facts := jsonb_build_object('count', open_items);
        return look;
    end if;
    look.object_id := object_id;
    look.object_version := (select count(*) from tekil.closed_day);
    look.warnings := '[]';
    with days as materialized (select * from tekil.days_to_close(last_day)),
    newest as (select distinct on (c.item) c.* from tekil.day_carry c join days d using (day) order by c.item, c.carried_at desc),
    carried as (
        select c.kind, c.currency, u.exponent, c.note, o.login, count(*) as items, sum(c.amount_minor) as amount_minor
          from newest c join tekil.operator o using (operator_id) left join tekil.currency u on u.code = c.currency
         group by c.kind, c.currency, u.exponent, c.note, o.login)
    select jsonb_build_object('entries', '[]'::jsonb, 'reservation', null, 'providerCall', null,
               'close', jsonb_build_object('firstDay', min(d.day), 'lastDay', last_day, 'timeZone', min(d.time_zone),
                   'fromUs', (extract(epoch from min(d.starts_at)) * 1000000)::bigint,
                   'toUs', (extract(epoch from max(d.ends_at)) * 1000000)::bigint,
                   'isFirst', look.object_version = 0, 'carriedCount', (select count(*) from newest)),
               'details', jsonb_build_object('carried', (
                   select coalesce(jsonb_agg(jsonb_strip_nulls(jsonb_build_object('kind', c.kind, 'count', c.items, 'amountMinor', c.amount_minor,
                              'currency', c.currency, 'exponent', c.exponent, 'note', c.note, 'by', c.login))
                              order by c.note collate "C", c.login, c.kind, c.currency), '[]') from carried c)))
      into look.effect from days d;
    return look;
end
$$;
revoke all on function tekil.preview_day_close(text) from public;
