-- Some operations of an outage, the oldest first, each with whether its provider has a status inquiry and with its latest note.
select r.record_id::text, r.reference, r.requested_minor, r.exponent, r.currency,
       (select v.can_inquiry from console.provider v where v.name = r.provider),
       (select n.note from console.note n where n.kind = r.kind and n.object_id = r.record_id::text order by n.note_id desc limit 1)
  from unnest(:ids::uuid[]) i (id)
 cross join lateral (select * from console.record x where x.record_id = i.id offset 0) r
 order by r.created_at
