-- Has an engine survey, preview or import an uploaded file.
select console.start_job(:client_action_id::uuid, :kind, :upload_id::uuid, :provider_id::bigint, :profile, :options::jsonb)::text
