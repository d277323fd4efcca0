-- needs: setup/setup_problem people/login_problem
-- Checks a new operator or a password reset.
create or replace function tekil.operator_change(login text, change text, fields jsonb, known jsonb, out problem jsonb,
    out before jsonb, out after jsonb)
    language sql stable
    set search_path = pg_catalog
as $$
    select tekil.setup_problem('name', case
               when change <> 'reset_password' then tekil.login_problem(login, change = 'adopt')
               when known -> 'external' = 'true' then 'external_login'
               when known -> 'hasLogin' = 'false' then 'no_login' end),
           case when change = 'reset_password' then '{"password":"active"}'::jsonb end,
           fields || case change when 'adopt' then '{"external":true}' else '{"password":"new"}' end::jsonb
$$;
revoke all on function tekil.operator_change(text, text, jsonb, jsonb) from public;
