-- needs: inbox/missing_payout inbox/quarantined_file console/reconciliation/settlement_proposal desk/undelivered_message actions/returned_request
-- The rows of tekil.waiting_item of one kind that is no operation. PL/pgSQL keeps the plans, which take longer to make than to run.
create function console.waiting_tasks(kind text)
    returns table (object_id text, payment_id uuid, status text, opened_at timestamptz, amount_minor bigint, currency text,
        provider_id bigint, merchant_id bigint, reference text, cause text)
    language plpgsql stable security definer rows 5
    set search_path = pg_catalog
    set jit = off
as $$
#variable_conflict use_column
begin
    case kind
    when 'case' then return query
        select c.case_id::text, p.operation_id, 'open', c.opened_at, c.at_risk_minor, c.currency,
               coalesce(c.provider_id, p.provider_id, w.provider_id), coalesce(p.merchant_id, w.merchant_id),
               coalesce(p.invoice_id, w.reference), c.kind
          from tekil.reconciliation_case c
          left join lateral (select * from tekil.payment x where x.operation_id = c.subject offset 0) p on true
          left join lateral (select * from tekil.withdrawal x where p.operation_id is null and x.withdrawal_id = c.subject offset 0) w on true
         where c.state = 'open' or c.is_refund_due;
    when 'request' then return query
        select r.request_id::text, p.operation_id, r.state, r.created_at, case when r.kind <> 'change_limit' then r.amount_minor end, r.currency,
               coalesce(p.provider_id, w.provider_id), coalesce(p.merchant_id, w.merchant_id), coalesce(p.invoice_id, w.reference), r.kind
          from (select q.request_id from tekil.action_request q where q.state = 'pending'
                union all
                select q.request_id from tekil.returned_request q) n
         cross join lateral (select *, coalesce(x.operation_id, tekil.uuid_of(x.object_id)) as subject
                               from tekil.action_request x where x.request_id = n.request_id offset 0) r
          left join lateral (select * from tekil.payment x where x.operation_id = r.subject offset 0) p on true
          left join lateral (select * from tekil.withdrawal x where p.operation_id is null and x.withdrawal_id = r.subject offset 0) w on true;
    when 'payout' then return query
        select o.payout_id::text, null::uuid, 'late', o.pays_on::timestamptz, o.amount_minor::bigint, o.currency, o.provider_id, null::bigint,
               o.reference, 'late'
          from (select * from tekil.missing_payout x where x.pays_on < current_date - 3 and x.case_opened_at is null offset 0) o
         where o.due_on < current_date;
    when 'file' then return query
        select f.file_id::text, null::uuid, f.status, f.imported_at, null::bigint, null::text, f.provider_id, null::bigint, f.name, f.status
          from (select x.file_id, x.provider_id, x.name, x.imported_at, 'held' as status
                  from tekil.settlement_file x where x.state = 'imported' and x.consequences = 'held'
                union all -- nothing may ever replace it, so it also leaves with the close of its day, or after a week
                select x.file_id, x.provider_id, x.name, x.imported_at, 'quarantined' from tekil.quarantined_file x
                 where x.imported_at >= greatest(statement_timestamp() - interval '7 days',
                                                 (select d.ends_at from tekil.closed_day d order by d.day desc limit 1))) f;
    when 'suggestion' then
        if exists (select from tekil.settlement_proposal o where o.outcome is null) then -- else its costly plan is not needed
            return query
            select o.proposal_id::text, p.operation_id, 'proposed', o.at, s.amount_minor, s.currency,
                   (select l.provider_id from tekil.settlement_line l where l.line_id = o.line_id), p.merchant_id,
                   coalesce(p.invoice_id, s.line_reference), o.rule
              from tekil.settlement_proposal o
             cross join lateral (select * from console.settlement_proposal x where x.proposal_id = o.proposal_id offset 0) s
              left join lateral (select * from tekil.payment x where x.operation_id = o.payment_id offset 0) p on true
             where o.outcome is null and s.state = 'proposed';
        end if;
    when 'message' then return query
        select u.stage || ':' || u.message_id collate "default", p.operation_id, u.state, u.created_at, null::bigint, null::text,
               coalesce(p.provider_id, w.provider_id), coalesce(p.merchant_id, w.merchant_id), coalesce(p.invoice_id, w.reference), u.stage
          from tekil.undelivered_message u
          left join lateral (select * from tekil.payment x where x.operation_id = u.operation_id offset 0) p on true
          left join lateral (select * from tekil.withdrawal x where p.operation_id is null and x.withdrawal_id = u.operation_id offset 0) w on true
         where u.state = 'parked';
    else
    end case;
end
$$;
revoke all on function console.waiting_tasks(text) from public;
grant execute on function console.waiting_tasks(text) to tekil_support, tekil_auditor, tekil_admin;
