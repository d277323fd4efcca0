-- The audit log and the integrity checks.

-- The audit log. A row without a number is not sealed yet. Page it by (at, entry_id).
create view console.audit_log as
select l.entry_id, c.number, l.at, (extract(epoch from l.at) * 1000000)::bigint as at_us, l.actor_kind, l.actor, l.act,
       l.subject, l.client_action_id, l.facts,
       -- Some subjects are a bare number or name. This always has the form "account 101".
       concat_ws(' ', case when l.act like 'account.%' and l.subject ~ '^[0-9]+$' then 'account'
                           when l.act in ('action.request', 'setup.change')
                               then (select k.object from tekil.action_kind k where k.kind = l.facts ->> 'kind') end, l.subject) as object
  from tekil.audit_log l left join tekil.audit_chain c on c.entry_id = l.entry_id;
grant select on console.audit_log to tekil_auditor, tekil_admin;

-- Sealed audit entries with the exact texts that were hashed. The last entry of a seal also has the seal's columns.
-- Times are those of tekil.utc_text, which operators may not call.
create view console.audit_chain as
select c.number, l.entry_id, l.at, to_char(l.at at time zone 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS.US"Z"') as at_text, l.actor_kind,
       l.actor_oid::text as actor_oid, l.actor, l.act, l.subject, l.client_action_id::text as client_action_id,
       l.facts::text as facts, encode(c.hash, 'hex') as hash, s.first_number as seal_first,
       encode(s.previous_hash, 'hex') as seal_previous, encode(s.head, 'hex') as seal_head,
       to_char(s.sealed_at at time zone 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS.US"Z"') as sealed_at, s.key_id,
       encode(s.signature, 'hex') as signature
  from tekil.audit_chain c
  join tekil.audit_log l on l.entry_id = c.entry_id
  left join tekil.audit_seal s on s.last_number = c.number;
grant select on console.audit_chain to tekil_auditor, tekil_admin;

-- The audit log's last seal, for consoles to keep, or null before the first. A log that later lacks this number with
-- this hash was truncated or rewritten.
create function console.audit_head() returns jsonb
    language sql stable security definer
    set search_path = pg_catalog
as $$
    select jsonb_build_object('number', s.last_number, 'hash', encode(s.head, 'hex'), 'sealedAt', tekil.utc_text(s.sealed_at),
               'keyId', s.key_id, 'signature', encode(s.signature, 'hex'))
      from tekil.audit_seal s order by s.last_number desc limit 1
$$;
grant execute on function console.audit_head() to tekil_support, tekil_auditor, tekil_admin;

-- The public keys of audit seals. The database's owner can add one, so a full check uses a copy from elsewhere.
create view console.audit_key as
select k.key_id, k.public_pem from tekil.audit_key k;
grant select on console.audit_key to tekil_auditor, tekil_admin;

-- The checks of tekil.verify, by the same names: the check "zero sums" is the function tekil.verify_zero_sums.
create view console.integrity_check as
select replace(substr(p.proname, 8), '_', ' ') as name
  from pg_catalog.pg_proc p
 where p.pronamespace = 'tekil'::regnamespace and p.proname like 'verify\_%' and p.pronargs = 0;
grant select on console.integrity_check to tekil_auditor, tekil_admin;

-- Audits an export. The console commits this before it reads the first row, and exports nothing unless the outcome is done.
create function console.record_export(subject text, format text, filter jsonb, row_count bigint) returns jsonb
    language plpgsql security definer
    set search_path = pg_catalog
as $$
declare
    answer jsonb := tekil.answer(coalesce(tekil.standing(tekil.caller()), 'done'));
begin
    if (subject ~ '^(list|report|audit) [a-z0-9_/.-]{1,100}$' and format in ('csv', 'pdf', 'signed') and row_count >= 0
        and jsonb_typeof(filter) = 'object' and length(filter::text) <= 100000) is not true then
        raise exception 'an export needs a subject such as "list payments", a format, a filter object and a row count'
            using errcode = '22023';
    end if;
    perform tekil.write_audit('person', (select r.oid from pg_catalog.pg_roles r where r.rolname = session_user),
        session_user::text, 'data.export', subject, null,
        jsonb_build_object('outcome', answer -> 'outcome', 'code', answer -> 'code', 'format', format, 'filter', filter,
            'rows', row_count));
    return answer;
end
$$;
grant execute on function console.record_export(text, text, jsonb, bigint) to tekil_support, tekil_auditor, tekil_admin;

-- The problems that one check of tekil.verify finds. Checks run one at a time, so that the console can show progress.
create function console.verify(check_name text) returns table (subject text, problem text)
    language plpgsql stable security definer
    set search_path = pg_catalog
as $$
begin
    if not exists (select from console.integrity_check c where c.name = check_name) then
        raise exception 'no integrity check is named "%"', check_name using errcode = '22023';
    end if;
    return query execute format('select * from tekil.%I()', 'verify_' || replace(check_name, ' ', '_'));
end
$$;
grant execute on function console.verify(text) to tekil_auditor, tekil_admin;
