-- Sets how many milliseconds this session waits for a lock.
select set_config('lock_timeout', $1, false)
