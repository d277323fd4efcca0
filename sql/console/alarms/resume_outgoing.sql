-- Resumes withdrawals and merchants' refunds after a restore.
select console.resume_outgoing(:client_action_id::uuid, :reason)::text
