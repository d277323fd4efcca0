-- Changes the setup, or submits the change for approval.
select console.change_setup(:client_action_id::uuid, :kind, :object_id, :amount_minor::bigint, :change::jsonb,
       decode(nullif(:secret, ''), 'hex'), :reason)::text
