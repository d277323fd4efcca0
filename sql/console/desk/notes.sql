-- What people have noted at an inbox item, the newest first; null where the role does not read it.
select n.at_us, n.written_by, n.note
  from console.note n
 where n.kind = any (:kinds::text[]) and n.object_id = :object_id
 order by n.at_us desc, n.note_id desc
 limit 50
