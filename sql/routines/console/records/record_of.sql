-- needs: overview/pending_operation console/records/revision console/records/record console/payments/payment console/disputes/dispute records/outcome_source records/invoice_payments console/inbox/inbox
-- A row of console.record with what only the record itself shows, or null. next_action is approval, inquiry, contact_provider, transit,
-- provider, customer, capture, refund_extra or submit_evidence. invoice_payment is the later payment that now holds a failed one's invoice.
create function console.record_of(id uuid) returns jsonb
    language plpgsql stable security definer
    set search_path = pg_catalog
    set plan_cache_mode = force_generic_plan
    set jit = off
as $$
declare
    r console.record;
    waiting console.inbox;
    more jsonb := '{}';
begin
    select * into r from console.record x where x.record_id = id;
    if not found then
        return null;
    end if;
    if r.status in ('Unknown', 'open') then
        select * into waiting from console.inbox i where i.record_id = id;
    end if;
    if r.kind = 'payment' then
        select jsonb_build_object('payment_type', p.payment_type, 'customer_id', p.customer_id, 'decline_code', p.decline_code,
                   'source', p.source, 'cost', console.payment_summary(id), 'invoice_payment', (
                       select to_jsonb(o) from tekil.invoice_payments(id) x
                        cross join lateral (select * from console.record y where y.record_id = x.operation_id offset 0) o
                        where (p.ledger_status = 'Failed' or r.shown_status = 'CorrectedFailed') and x.status <> 'Failed'
                          and o.shown_status <> 'CorrectedFailed' limit 1))
          into more from console.payment p where p.operation_id = id;
    elsif r.kind = 'dispute' then
        select jsonb_build_object('dispute', to_jsonb(d)) into more from console.dispute d where d.dispute_id = id;
    end if;
    return to_jsonb(r) || more || jsonb_build_object(
        'revision', console.revision(id),
        'explanation', coalesce((select jsonb_build_object('last_decline_code', s.last_decline_code, 'instalments', s.instalments)
                                   from tekil.staged_payment s where s.payment_id = id), '{}')
            || coalesce((select jsonb_build_object('code', e.code, 'request_id', e.request_id,
                                    'message', case when console.reads_customers() then e.message end)
                           from tekil.provider_error e where e.object_id = id), '{}')
            || coalesce((select jsonb_build_object('pending_reason', n.reason, 'overdue_us', (extract(epoch from n.overdue_at) * 1000000)::bigint)
                           from tekil.pending_operation n where r.status = 'Unknown' and n.id = r.record_id), '{}'),
        'outcome_source', case when r.kind = 'transfer' then 'engine' else tekil.outcome_source(id) end,
        'open_kind', (select k.kind from tekil.idempotency_record k where r.status = 'Unknown' and k.operation_id = tekil.open_step(id)),
        'evidence', case when r.kind in ('payment', 'refund', 'withdrawal') then console.outcome_evidence(id) end,
        'outcomes', case when r.status = 'Unknown' then console.fitting_outcomes(id) end,
        'waiting', case when waiting.item_id is not null then to_jsonb(waiting) end,
        'next_action', case
            when waiting.details ->> 'request_id' is not null or r.shown_status = 'AwaitingApproval' then 'approval'
            when r.status = 'Unknown' and waiting.item_id is null then 'transit'
            when r.status = 'Unknown' then case when (waiting.details -> 'can_ask')::boolean then 'inquiry' else 'contact_provider' end
            when r.status = 'Processing' then 'provider'
            when r.status = 'AwaitingCustomer' then 'customer'
            when r.status = 'Authorized' then 'capture'
            when r.shown_status ~ 'ButCharged|Twice|Times' then 'refund_extra'
            when r.shown_status in ('Open', 'Inquiry') then 'submit_evidence' end);
end
$$;
revoke all on function console.record_of(uuid) from public;
grant execute on function console.record_of(uuid) to tekil_support, tekil_auditor, tekil_admin;
