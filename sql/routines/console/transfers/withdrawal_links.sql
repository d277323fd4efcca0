-- needs: console/version desk/undelivered_message
-- The records about a withdrawal. kind is request, case, line (of a settlement file), bank_entry or message (undelivered). target is the
-- id of the request, case, file or message; code is its own kind; state is a line's number in its file.
create function console.withdrawal_links(id uuid)
    returns table (kind text, target text, code text, state text, file_name text, amount_minor bigint, currency text)
    language sql stable security definer rows 5
    set search_path = pg_catalog
as $$
    select l.kind, l.target, l.code, l.state, l.file_name, l.amount_minor, l.currency
      from (select 1, r.created_at, 'request', r.request_id::text, r.kind, r.state, null, null::bigint, null
              from tekil.action_request r
             where r.kind in ('send_withdrawal', 'resolve_paid', 'resolve_not_paid') and r.object_id = id::text
            union all
            select 2, c.opened_at, 'case', c.case_id::text, c.kind, c.state, null, null, null
              from tekil.reconciliation_case c where c.subject = id and c.operation_id is null
            union all
            select 3 + (f.kind = 'statement')::int, f.imported_at, case f.kind when 'statement' then 'bank_entry' else 'line' end,
                   f.file_id::text, s.kind, s.physical_line::text, f.name, s.amount_minor, s.currency
              from (select x.line_id from tekil.settlement_line x where x.withdrawal_id = id
                    union
                    select d.line_id from tekil.deposit d where d.withdrawal_id = id
                    union
                    select d.line_id from tekil.settlement_line x
                      join tekil.payout p on p.line_id = x.line_id
                      join tekil.payout_arrival a on a.payout_id = p.payout_id
                      join tekil.deposit_arrival d on d.arrival_id = a.arrival_id
                     where x.withdrawal_id = id) n
              join tekil.settlement_line s on s.line_id = n.line_id
              join tekil.settlement_file f on f.file_id = s.file_id
            union all
            select 5, u.created_at, 'message', u.stage || ':' || u.message_id collate "default", u.type collate "default", u.state,
                   null, null, null
              from tekil.undelivered_message u where u.operation_id = id and u.stage in ('outbox', 'webhook')
           ) l (place, at, kind, target, code, state, file_name, amount_minor, currency)
     order by l.place, l.at, l.target limit 100
$$;
revoke all on function console.withdrawal_links from public;
grant execute on function console.withdrawal_links to tekil_support, tekil_auditor, tekil_admin;
