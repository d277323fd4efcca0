-- needs: console/reconciliation/banking_day console/reconciliation/due_day console/reconciliation/reconciliation_case console/payments/unknown_payment bulk/payment_request console/days/business_zone
-- What console.inbox shows of one item beyond tekil.waiting_item. `role` can act on it, and request_id is the open request about it.
-- The rest is about status inquiries: how many there were, the last, the next, and whether one is under way.
create function console.item_details(item_kind text, item text, out deadline_us bigint, out role text, out request_id uuid,
    out can_ask boolean, out inquiries int, out asked_us bigint, out due_us bigint, out is_asking boolean)
    language plpgsql stable security definer cost 1000
    set search_path = pg_catalog
    set plan_cache_mode = force_generic_plan
    set enable_seqscan = off
    set jit = off
as $$
declare
    id constant uuid := tekil.uuid_of(item);
    deadline timestamptz;
begin
    role := 'operations';
    can_ask := false;
    case item_kind
    when 'payment' then
        -- A charge is read directly, in a third of the time that console.unknown_payment needs to start its plan.
        select (select v.can_inquiry or v.can_idempotent from tekil.provider v where v.provider_id = k.provider_id), k.recovery_tries,
               (select (extract(epoch from e.at) * 1000000)::bigint from tekil.key_event e
                 where e.merchant_id = k.merchant_id and e.idempotency_key = k.idempotency_key and e.kind = 'inquiry'
                 order by e.event_id desc limit 1),
               (extract(epoch from k.locked_until) * 1000000)::bigint, k.lease_holder is not null and k.locked_until > statement_timestamp(),
               (select q.request_id from tekil.payment_request q where q.operation_id = id and q.is_open order by q.created_at desc limit 1)
          into can_ask, inquiries, asked_us, due_us, is_asking, request_id
          from tekil.idempotency_record k where k.operation_id = id and k.kind = 'payment';
        if not found then
            select u.request_id, u.can_ask, u.recovery_tries, u.asked_us, u.due_us, u.is_worked_on
              into request_id, can_ask, inquiries, asked_us, due_us, is_asking from console.unknown_payment u where u.operation_id = id;
        end if;
    when 'refund', 'withdrawal' then
        select v.can_inquiry, k.recovery_tries, (extract(epoch from k.locked_until) * 1000000)::bigint,
               k.lease_holder is not null and k.locked_until > statement_timestamp()
          into can_ask, inquiries, due_us, is_asking
          from tekil.idempotency_record k join tekil.provider v on v.provider_id = k.provider_id where k.operation_id = id;
        request_id := coalesce((select q.request_id from tekil.payment_request q where q.operation_id = id and q.is_open limit 1), (
            select q.request_id from tekil.action_request q
             where q.kind in ('resolve_refunded', 'resolve_not_refunded', 'resolve_paid', 'resolve_not_paid') and q.object_id = item
               and q.state in ('pending', 'approved') limit 1));
    when 'dispute' then
        select case when not d.is_answered then d.evidence_due_at end, (
                   select q.request_id from tekil.action_request q
                    where q.operation_id = d.operation_id and q.kind = 'record_dispute' and q.state in ('pending', 'approved') limit 1)
          into deadline, request_id from tekil.dispute d where d.dispute_id = id;
    when 'case' then
        deadline := (select (c.due_on::date + time '23:59:59') at time zone console.business_zone()
                       from console.reconciliation_case c where c.case_id = item::bigint);
    when 'payout' then
        deadline := (select (console.due_day(console.banking_day(p.pays_on), 3) + time '23:59:59') at time zone console.business_zone()
                       from tekil.payout p where p.payout_id = id);
    when 'file' then
        request_id := (select q.request_id from tekil.action_request q
                        where q.kind = 'apply_settlement' and q.object_id = item and q.state in ('pending', 'approved'));
    when 'request' then
        select case q.state when 'pending' then q.expires_at end,
               case q.state when 'pending' then (select max(t.role) from tekil.action_right t where t.kind = q.kind and t.may_decide)
                    else (select o.role from tekil.operator o where o.operator_id = q.requested_by) end
          into deadline, role from tekil.action_request q where q.request_id = id;
    else
    end case;
    deadline_us := (extract(epoch from deadline) * 1000000)::bigint;
end
$$;
revoke all on function console.item_details(text, text) from public;
grant execute on function console.item_details(text, text) to tekil_support, tekil_auditor, tekil_admin;
