-- The payments of a bulk request.
select console.action_items(:request_id::uuid)::text
