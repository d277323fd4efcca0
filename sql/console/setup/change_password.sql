-- Changes the operator's own password.
select console.change_password(:client_action_id::uuid, :verifier)::text
