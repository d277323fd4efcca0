-- Retries or discards messages. The ids are a JSON array, because a rejected message's id can hold any character.
select console.work_on_messages(:client_action_id::uuid, :act, array(select jsonb_array_elements_text(:ids::jsonb)), :reason)::text
