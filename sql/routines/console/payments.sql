-- Payments, and what belongs to one.

-- The list of payments, newest first by (created_at, operation_id): plain, so that every sort keeps its index.
-- `status` is what the merchant sees. Filters are faster on its two sources: `stage`, which is null for a plain charge, and
-- `ledger_status`, which is Processing until the end and Failed for Canceled.
create view console.payment as
select p.operation_id, coalesce(p.stage, p.status) as status, p.amount_minor, p.currency, c.exponent, p.created_at,
       (extract(epoch from p.created_at) * 1000000)::bigint as created_us,
       (extract(epoch from p.updated_at) * 1000000)::bigint as updated_us,
       (extract(epoch from p.completed_at) * 1000000)::bigint as completed_us,
       p.invoice_id, p.idempotency_key, p.merchant_id, m.name as merchant, p.payment_type, p.account_id, p.collection_account_id,
       case when console.reads_customers() then p.customer_id
            when p.customer_id is not null then '•••' || right(p.customer_id, 2) end as customer_id,
       case when console.reads_customers() then p.description end as description,
       v.name as provider, p.provider_reference, p.decline_code, p.failure_code, p.unknown_reason, p.version,
       (console.payment_cost(p.operation_id)).refundable_minor as left_minor,
       (console.payment_cost(p.operation_id)).charged_minor, p.refund_held_minor, p.refunded_minor,
       case when v.kind = 'internal' then 'wallet' else p.source end as source,
       -- False: nothing has changed what it costs, so a long list need not call console.payment_cost.
       (p.refund_held_minor, p.refunded_minor, p.charged_back_minor) <> (0, 0, 0) or p.captured_minor is not null
           or (select count(*) from tekil.reconciliation_case k where k.operation_id = p.operation_id) > 0
           or (select count(*) from tekil.dispute d where d.operation_id = p.operation_id) > 0
           or (select count(*) from tekil.follow_up u where u.payment_id = p.operation_id and u.closed_at is null) > 0
           or p.unknown_reason is not null as may_cost_otherwise,
       p.stage, p.status as ledger_status, p.captured_minor
  from tekil.payment p
  join tekil.currency c on c.code = p.currency
  join tekil.merchant m on m.merchant_id = p.merchant_id
  join tekil.provider v on v.provider_id = p.provider_id;
grant select on console.payment to tekil_support, tekil_auditor, tekil_admin;

-- What a payment cost its customer. See tekil.payment_cost.
create function console.payment_cost(operation uuid, out charged_minor bigint, out adjusted_minor bigint,
    out refunded_minor bigint, out refund_held_minor bigint, out charged_back_minor bigint, out extra_charges int,
    out extra_minor bigint, out extra_refunded_minor bigint, out net_minor bigint, out refundable_minor bigint)
    language plpgsql stable security definer cost 1000
    set search_path = pg_catalog
as $$
begin
    select c.* into charged_minor, adjusted_minor, refunded_minor, refund_held_minor, charged_back_minor, extra_charges,
                    extra_minor, extra_refunded_minor, net_minor, refundable_minor
      from tekil.payment p, tekil.payment_cost(p) c where p.operation_id = operation;
end
$$;
grant execute on function console.payment_cost(uuid) to tekil_support, tekil_auditor, tekil_admin;

-- What the provider charged beside a payment, oldest first. See tekil.extra_charges.
create function console.extra_charges(operation uuid)
    returns table (case_id bigint, reference text, amount_minor bigint, currency text, exponent int, reported_us bigint, status text)
    language plpgsql stable security definer rows 1
    set search_path = pg_catalog
as $$
begin
    return query
    select x.case_id, x.reference, x.amount_minor, x.currency, c.exponent::int, (extract(epoch from x.reported_at) * 1000000)::bigint, x.status
      from tekil.payment p cross join tekil.extra_charges(p) x join tekil.currency c on c.code = x.currency
     where p.operation_id = operation order by x.reported_at, x.reference;
end
$$;
grant execute on function console.extra_charges(uuid) to tekil_support, tekil_auditor, tekil_admin;

-- The operations of staged payments: an authorization or a checkout, with the payment's own id; then captures and cancellations.
create view console.payment_step as
select o.operation_id, o.payment_id, o.kind, o.status, o.amount_minor, o.currency, o.merchant_key, o.requested_by, o.decline_code,
       o.failure_code, o.unknown_reason, o.provider_reference, (extract(epoch from o.created_at) * 1000000)::bigint as created_us,
       (extract(epoch from o.completed_at) * 1000000)::bigint as completed_us
  from tekil.payment_step o;
grant select on console.payment_step to tekil_support, tekil_auditor, tekil_admin;

-- The page and the hold of each payment that asked for a checkout or a manual capture. A saved card's token is never shown.
create view console.staged_payment as
select s.payment_id as operation_id, p.stage as status, s.is_manual, s.return_url is not null as is_checkout, s.saves_method,
       s.saved_method is not null as has_saved_method, k.cancels_pages or s.last_decline_code is not null as is_page_cancelable,
       s.redirect_url, s.warn_at,
       (extract(epoch from s.page_expires_at) * 1000000)::bigint as page_expires_us,
       (extract(epoch from s.authorized_until) * 1000000)::bigint as authorized_until_us, s.last_decline_code, s.instalments
  from tekil.staged_payment s
  left join tekil.payment p on p.operation_id = s.payment_id
  left join tekil.provider v on v.provider_id = s.provider_id
  left join tekil.provider_kind k on k.kind = v.kind;
grant select on console.staged_payment to tekil_support, tekil_auditor, tekil_admin;

-- A payment's history, with a row for each change of state.
create view console.payment_state_change as
select s.operation_id, s.version, s.from_status, s.to_status, s.cause, s.instance_id,
       (extract(epoch from s.at) * 1000000)::bigint as at_us
  from tekil.payment_history s;
grant select on console.payment_state_change to tekil_support, tekil_auditor, tekil_admin;

-- The ids under which a payment's charge, refunds, adjustments and chargebacks are posted, if they are.
create function console.payment_transactions(operation uuid) returns setof uuid
    language sql stable security definer rows 2
    set search_path = pg_catalog
as $$
    select operation
    union select r.refund_id from tekil.refund r where r.operation_id = operation
    union select b.transaction_id from tekil.case_booking b where b.operation_id = operation
    union select p.transaction_id from tekil.dispute d join tekil.dispute_posting p using (dispute_id) where d.operation_id = operation
$$;
grant execute on function console.payment_transactions(uuid) to tekil_support, tekil_auditor, tekil_admin;

-- The rows of console.operation_attempt that are not a refund's.
create view console.provider_attempt as
select a.* from console.operation_attempt a where not exists (select from tekil.refund f where f.refund_id = a.operation_id);
grant select on console.provider_attempt to tekil_support, tekil_auditor, tekil_admin;

-- A body that is derived from its payment, for the views that show bodies: requested, response, charge or capture.
-- A saved card's token is left out, although it is encrypted. A capture has no personal data, but a charge may.
create function console.derived_body(operation_id uuid, body text) returns text
    language sql stable security definer
    set search_path = pg_catalog
as $$
    select case when body in ('charge', 'capture') then d.text else console.shown_response(d.text) end
      from tekil.payment_text t
     cross join lateral (select
           case body when 'requested' then t.requested
                     when 'response' then case when t.is_staged then tekil.staged_json(t.operation_id, false) else t.response end
                     when 'charge' then case when console.reads_customers() or tekil.order_number_in(t.charge) is null
                                             then t.charge end
                     when 'capture' then (select a.answer_body from tekil.provider_attempt a
                                           where a.operation_id = t.operation_id and a.is_derived) end) d (text)
     where t.operation_id = derived_body.operation_id
$$;
grant execute on function console.derived_body(uuid, text) to tekil_support, tekil_auditor, tekil_admin;

-- Payments that are Processing or Unknown: few, and found by their own partial indexes.
create view console.open_operation as
select r.operation_id, r.status from tekil.idempotency_record r
 where r.kind = 'payment' and r.status in ('Processing', 'Unknown')
union all
select p.operation_id, p.stage from tekil.payment p where p.stage in ('Processing', 'Unknown');
grant select on console.open_operation to tekil_support, tekil_auditor, tekil_admin;

-- Unknown payments, with the reason, the reserved money, the number of status inquiries, the last and the next one, the
-- assignee and the open request. A two-step payment has the start and the inquiries of its open operation, or else
-- those since it became Unknown.
create view console.unknown_payment as
select r.operation_id, r.created_at, (extract(epoch from r.created_at) * 1000000)::bigint as created_us, r.amount_minor,
       r.currency, c.exponent, r.invoice_id, r.idempotency_key, m.name as merchant, r.provider_id, v.name as provider,
       v.can_inquiry or v.can_idempotent and r.open_key is not null as can_ask, p.unknown_reason, p.version, r.recovery_tries,
       r.lease_holder is not null and r.locked_until > statement_timestamp() as is_worked_on,
       (extract(epoch from r.locked_until) * 1000000)::bigint as due_us,
       (select (extract(epoch from k.at) * 1000000)::bigint from tekil.key_event k
         where k.merchant_id = r.merchant_id and k.idempotency_key = r.open_key and k.kind = 'inquiry'
         order by k.event_id desc limit 1) as asked_us,
       b.status as reservation, b.amount_minor as held_minor, o.login as taken_by, t.operator_id as taken_by_id,
       (select q.request_id from tekil.payment_request q
         where q.operation_id = r.operation_id and q.is_open order by q.created_at desc limit 1) as request_id
  from (select x.operation_id, x.created_at, x.amount_minor, x.currency, x.invoice_id, x.merchant_id, x.idempotency_key, x.provider_id,
               x.idempotency_key as open_key, x.recovery_tries, x.lease_holder, x.locked_until
          from tekil.idempotency_record x where x.status = 'Unknown' and x.kind = 'payment'
        union all
        select u.operation_id, u.since, u.amount_minor, u.currency, u.invoice_id, u.merchant_id, u.idempotency_key, u.provider_id,
               x.idempotency_key, coalesce(x.recovery_tries, s.inquiries), x.lease_holder, coalesce(x.locked_until, s.inquiry_at, u.since)
          from tekil.unknown_staged_payment u
          join tekil.staged_payment s on s.payment_id = u.operation_id
          left join lateral (select * from tekil.idempotency_record y where y.operation_id = u.open_id limit 1) x on true) r
  join tekil.payment p on p.operation_id = r.operation_id
  join tekil.merchant m on m.merchant_id = r.merchant_id
  join tekil.provider v on v.provider_id = r.provider_id
  join tekil.currency c on c.code = r.currency
  left join tekil.stored_reservation b on b.operation_id = r.operation_id
  left join tekil.desk_take t on t.kind = 'payment' and t.object_id = r.operation_id::text
  left join tekil.operator o on o.operator_id = t.operator_id;
grant select on console.unknown_payment to tekil_support, tekil_auditor, tekil_admin;

-- Refunds whose outcome is not known, with their payment, their next inquiry and the open request to resolve them.
create view console.unknown_refund as
select r.refund_id, r.operation_id, r.created_at, (extract(epoch from r.created_at) * 1000000)::bigint as created_us,
       r.amount_minor, r.currency, c.exponent, p.invoice_id, m.name as merchant, v.name as provider, r.provider_reference,
       r.unknown_reason, v.can_inquiry as can_ask, (extract(epoch from k.locked_until) * 1000000)::bigint as due_us,
       (select q.request_id from tekil.action_request q
         where q.operation_id = r.operation_id and q.object_id = r.refund_id::text and q.state in ('pending', 'approved')
         order by q.created_at desc limit 1) as request_id
  from tekil.refund r
  left join tekil.idempotency_record k on k.operation_id = r.refund_id
  join tekil.payment p on p.operation_id = r.operation_id
  join tekil.merchant m on m.merchant_id = r.merchant_id
  join tekil.provider v on v.provider_id = r.provider_id
  join tekil.currency c on c.code = r.currency
 where r.status = 'Unknown';
grant select on console.unknown_refund to tekil_support, tekil_auditor, tekil_admin;

-- The planner's estimate of the number of payments, so that no list has to count them.
create view console.payment_estimate as
select case when c.reltuples >= 0 then c.reltuples::bigint end as payments
  from pg_catalog.pg_class c where c.oid = 'tekil.payment'::pg_catalog.regclass;
grant select on console.payment_estimate to tekil_support, tekil_auditor, tekil_admin;

-- The payments whose money an open case holds.
create view console.held_payment as
select c.operation_id from tekil.reconciliation_case c
 where c.operation_id is not null and exists (select from tekil.case_hold h where h.case_id = c.case_id);
grant select on console.held_payment to tekil_support, tekil_auditor, tekil_admin;

-- The latest correction of each corrected payment, beside the status that stays stored.
create view console.corrected_payment as
select c.object_id as operation_id, c.outcome, p.status as ledger_status, c.amount_minor,
       (select u.exponent from tekil.currency u where u.code = c.currency) as exponent
  from tekil.correction c
 cross join lateral (select x.status from tekil.payment x where x.operation_id = c.object_id offset 0) p
 where not exists (select from tekil.correction n where n.object_id = c.object_id and n.sequence > c.sequence);
grant select on console.corrected_payment to tekil_support, tekil_auditor, tekil_admin;
