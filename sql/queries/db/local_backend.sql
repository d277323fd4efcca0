-- The server's process, if it runs on this machine.
select pg_backend_pid() where inet_server_addr() is null
