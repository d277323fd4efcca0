-- One inbox item; no row once it has stopped waiting.
select to_jsonb(i)::text from console.inbox i where i.record_id is null and i.item_id = :item_id
