-- An export takes as long as its day is large and its reader is slow.
select set_config('statement_timeout', '0', true), set_config('idle_in_transaction_session_timeout', '0', true)
