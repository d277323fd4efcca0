-- What the preflight needs to know of the server, the database and this session.
select pg_backend_pid(), pg_is_in_recovery(), current_setting('transaction_read_only')::boolean, current_user::text,
       current_database()::text, current_setting('server_encoding'),
       (select string_agg(r.name, ', ')
          from unnest(array['tekil_owner', 'tekil_engine', 'tekil_login_maker', 'tekil_support', 'tekil_operations',
                            'tekil_finance', 'tekil_auditor', 'tekil_admin']) r (name)
         where to_regrole(r.name) is null)
