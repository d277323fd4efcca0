-- needs: console/reconciliation/payout console/reconciliation/settlement_proposal desk/undelivered_message actions/returned_request
-- The rows of tekil.waiting_item that are no operation. PL/pgSQL keeps the plan, which takes longer to make than to run.
create function console.waiting_tasks()
    returns table (kind text, object_id text, payment_id uuid, status text, opened_at timestamptz, amount_minor bigint, currency text,
        provider_id bigint, merchant_id bigint, reference text, cause text)
    language plpgsql stable security definer rows 20
    set search_path = pg_catalog
    set jit = off
as $$
#variable_conflict use_column
begin
    return query
    select t.kind, t.object_id, p.operation_id, t.status, t.opened_at, t.amount_minor, t.currency,
           coalesce(t.provider_id, p.provider_id, w.provider_id), coalesce(p.merchant_id, w.merchant_id),
           coalesce(p.invoice_id, w.reference, t.reference), t.cause
      from (select 'case', c.case_id::text, c.subject, 'open', c.opened_at, c.at_risk_minor, c.currency, c.provider_id, null, c.kind
              from tekil.reconciliation_case c where c.state = 'open' or c.is_refund_due
            union all
            select 'request', r.request_id::text, coalesce(r.operation_id, tekil.uuid_of(r.object_id)), r.state, r.created_at,
                   case when r.kind <> 'change_limit' then r.amount_minor end, r.currency, null, null, r.kind
              from (select q.request_id from tekil.action_request q where q.state = 'pending'
                    union all
                    select q.request_id from tekil.returned_request q) n
             cross join lateral (select * from tekil.action_request x where x.request_id = n.request_id offset 0) r
            union all
            select 'payout', o.payout_id::text, null, 'late', o.pays_on::timestamptz, o.amount_minor, o.currency, o.provider_id, o.names[1], 'late'
              from tekil.payout o
             where o.next_at is not null and o.pays_on < current_date - 3
               and (select x.state = 'late' and x.case_id is null from console.payout x where x.payout_id = o.payout_id)
            union all
            select 'file', f.file_id::text, null, 'held', f.imported_at, null, null, f.provider_id, f.name, 'held'
              from tekil.settlement_file f where f.state = 'imported' and f.consequences = 'held'
            union all
            select 'suggestion', o.proposal_id::text, o.payment_id, 'proposed', o.at, s.amount_minor, s.currency,
                   (select l.provider_id from tekil.settlement_line l where l.line_id = o.line_id), s.line_reference, o.rule
              from tekil.settlement_proposal o
             cross join lateral (select * from console.settlement_proposal x where x.proposal_id = o.proposal_id offset 0) s
             where o.outcome is null and s.state = 'proposed'
            union all
            select 'message', u.stage || ':' || u.message_id collate "default", u.operation_id, u.state, u.created_at, null, null, null, null, u.stage
              from tekil.undelivered_message u where u.state = 'parked'
           ) t (kind, object_id, subject, status, opened_at, amount_minor, currency, provider_id, reference, cause)
      left join lateral (select * from tekil.payment x where x.operation_id = t.subject offset 0) p on true
      left join lateral (select * from tekil.withdrawal x where p.operation_id is null and x.withdrawal_id = t.subject offset 0) w on true;
end
$$;
revoke all on function console.waiting_tasks() from public;
grant execute on function console.waiting_tasks() to tekil_support, tekil_auditor, tekil_admin;
