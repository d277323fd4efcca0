-- One inbox item; no row once it has stopped waiting.
select (to_jsonb(i) || jsonb_build_object('revision', case i.kind when 'case' then console.revision(null, i.object_id::bigint) end))::text
  from console.inbox i where i.record_id is null and i.item_id = :item_id
