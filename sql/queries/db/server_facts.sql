-- What the preflight needs to know of the server, the database and this session.
select pg_backend_pid(), pg_is_in_recovery(), current_setting('transaction_read_only')::boolean, current_user::text,
       current_database()::text, current_setting('server_encoding')
