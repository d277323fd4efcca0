-- For a statement that runs in no transaction, and takes as long as it takes.
select set_config('lock_timeout', '0', false), set_config('statement_timeout', '0', false)
