-- Audits an export, and returns the outcome.
select console.record_export(:subject::text, :format::text, :filter::jsonb, :rows::bigint) ->> 'outcome'
