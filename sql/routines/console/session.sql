-- Who is signed in, and what the console may expect of this database.

-- The contract version of schema console. A console that needs another number says so, and takes no action.
create function console.version() returns int
    language sql immutable parallel safe
    set search_path = pg_catalog
as 'select 3';
grant usage on schema console to tekil_support, tekil_auditor, tekil_admin;
grant execute on function console.version() to tekil_support, tekil_auditor, tekil_admin;

-- The names that filters offer. The currencies are those of the system accounts and the payment counters, so that no large table is read.
create view console.filter_choice as
select 'merchant' as field, m.name from tekil.merchant m
 union all
select 'provider', v.name from tekil.provider v
 union all
select 'currency', c.currency from (select t.currency from tekil.payment_total t union select f.currency from tekil.payment_flow f
                                    union select a.currency from tekil.account a where a.kind = 'system') c;
grant select on console.filter_choice to tekil_support, tekil_auditor, tekil_admin;

-- The caller's login and role, and this database's identity, as the window shows them.
create function console.session() returns table (login text, role text, disabled boolean, database_name text,
        server_version text, schema_version int, server_now_us bigint)
    language sql stable security definer
    set search_path = pg_catalog
as $$
    select session_user::text, o.role, coalesce(o.disabled, false), current_database()::text,
           split_part(current_setting('server_version'), ' ', 1),
           (select max(v.version) from tekil.schema_version v),
           (extract(epoch from clock_timestamp()) * 1000000)::bigint
      from (select 1) one
      left join tekil.bound_operator o on o.login = session_user
$$;
grant execute on function console.session() to tekil_support, tekil_auditor, tekil_admin;

-- Records in the audit log that an operator has opened a console, with that console's description of itself.
create function console.open_session(client jsonb default '{}') returns jsonb
    language plpgsql security definer
    set search_path = pg_catalog
as $$
declare
    answer jsonb := tekil.answer(coalesce(tekil.standing(tekil.caller()), 'done'));
begin
    perform tekil.write_audit('person', (select r.oid from pg_catalog.pg_roles r where r.rolname = session_user),
        session_user::text, 'session.open', 'session ' || pg_backend_pid(), null,
        jsonb_build_object('outcome', answer -> 'outcome', 'code', answer -> 'code', 'address', inet_client_addr(),
            'client', case when length(client::text) <= 4000 then client end));
    return answer;
end
$$;
grant execute on function console.open_session(jsonb) to tekil_support, tekil_auditor, tekil_admin;

-- The oldest schema that a console may be built for, and the name of this database's cell.
create function console.installation() returns table (oldest_program int, cell text)
    language sql stable security definer
    set search_path = pg_catalog
as $$
    select (select max(v.oldest_program) from tekil.schema_version v), (select c.name from tekil.cell c)
$$;
grant execute on function console.installation() to tekil_support, tekil_auditor, tekil_admin;

-- The operators. has_login: the operator is bound to a login.
create view console.operator as
select o.operator_id, o.login, o.role, o.disabled, b.operator_id is not null as has_login, o.version,
       (extract(epoch from o.created_at) * 1000000)::bigint as created_us
  from tekil.operator o left join tekil.bound_operator b on b.operator_id = o.operator_id;
grant select on console.operator to tekil_support, tekil_auditor, tekil_admin;

-- Whether the caller sees customers and provider texts as they are; support sees them masked.
create function console.reads_customers() returns boolean
    language sql stable parallel safe
    set search_path = pg_catalog
as $$
    select pg_has_role(session_user, 'tekil_operations', 'member') or pg_has_role(session_user, 'tekil_auditor', 'member')
$$;
grant execute on function console.reads_customers() to tekil_support, tekil_auditor, tekil_admin;
