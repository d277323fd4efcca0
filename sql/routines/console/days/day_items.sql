-- needs: console/version console/people/reads_customers days/day_checklist
-- The checklist of an open day, or the items that a closed day carried. `previous_note` carried the item out of the last closed
-- day. Support does not read the notes.
create function console.day_items(of_day date)
    returns table (item text, kind text, object_id text, provider text, detail text, amount_minor numeric, currency text, exponent int,
                   since_us bigint, carried_by text, carried_us bigint, note text, previous_note text)
    language sql stable security definer rows 100
    set search_path = pg_catalog
    set jit = off
as $$
    select i.item, i.kind, i.object_id, v.name, i.detail, i.amount_minor, i.currency, c.exponent::int,
           (extract(epoch from i.since) * 1000000)::bigint, o.login::text, (extract(epoch from i.carried_at) * 1000000)::bigint,
           case when m.reads_notes then i.note end, case when m.reads_notes then p.note end
      from (select * from tekil.closed_day_item x where x.day = of_day
            union all
            select * from tekil.day_checklist(of_day) where of_day <= current_date + 2) i
     cross join (select console.reads_customers() or session_user = current_user as reads_notes) m
      left join tekil.provider v on v.provider_id = i.provider_id
      left join tekil.currency c on c.code = i.currency
      left join tekil.operator o on o.operator_id = i.operator_id
      left join tekil.closed_day_item p on p.item = i.item and p.day = (select max(d.day) from tekil.closed_day d where d.day < of_day)
$$;
revoke all on function console.day_items(date) from public;
grant execute on function console.day_items(date) to tekil_support, tekil_auditor, tekil_admin;
