-- Payments queue behind a waiting lock request, so a migration soon gives up and tries again.
select set_config('lock_timeout', '200ms', true), set_config('statement_timeout', '0', true),
       set_config('idle_in_transaction_session_timeout', '0', true)
