-- The records that an action would change, by a dry run.
select console.preview_changes(:kind, :object_id, :amount_minor::bigint, :evidence::jsonb, :reason_code)::text
