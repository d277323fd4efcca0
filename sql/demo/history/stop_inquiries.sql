-- The bank knows nothing of the history's expired pages, so no engine asks about them.
update tekil.staged_payment s set inquiry_at = null where s.inquiry_at is not null and s.reached <> 'Authorized'
