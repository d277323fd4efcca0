-- A day's checklist, uncarried items first. Each row also has the numbers of all items and of uncarried ones.
select i.item, i.kind, i.object_id, i.provider, i.detail, case when abs(i.amount_minor) < 9e18 then i.amount_minor::bigint end, i.currency,
       i.exponent, i.carried_by, i.carried_us, i.note, i.previous_note, count(*) over (), count(*) filter (where i.carried_by is null) over ()
  from console.day_items(:day::date) i order by i.carried_by is not null, i.kind, i.since_us, i.item limit 1000
