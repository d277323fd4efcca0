-- The operations that are Unknown or overdue, found by their partial indexes.

-- The oldest of the watched Unknown payments that began before a time, each once. A null `most` means all of them.
-- A pending one counts only if it is overdue at `moment`.
create or replace function tekil.due_unknown_payments(most int, before timestamptz, moment timestamptz)
    returns table (operation_id uuid, merchant_id bigint, provider_id bigint, invoice_id text, amount_minor bigint, currency text,
                   since timestamptz)
    language plpgsql stable rows 100
    set search_path = pg_catalog
    set plan_cache_mode = force_generic_plan
    set enable_seqscan = off
    set jit = off
as $$
#variable_conflict use_column
begin
    return query
    select u.*
      from tekil.watched_unknown('payment') w (id)
      left join lateral tekil.pending_until('payment', w.id) n on true
     cross join lateral (
           select r.operation_id, r.merchant_id, r.provider_id, r.invoice_id, r.amount_minor, r.currency,
                  r.created_at as since
             from (select * from tekil.idempotency_record x where x.operation_id = w.id offset 0) r
            where r.status = 'Unknown' and r.kind = 'payment'
           union all
           select s.operation_id, s.merchant_id, s.provider_id, s.invoice_id, s.amount_minor, s.currency, s.since
             from tekil.unknown_staged_payment s where s.operation_id = w.id
           offset 0) u
     where u.since < before and n.overdue_at > moment is not true
     order by u.since, u.operation_id limit most;
end
$$;

-- The oldest Unknown payments that began before a time, including pending ones.
create or replace function tekil.oldest_unknown_payments(most int, before timestamptz default 'infinity')
    returns table (operation_id uuid, merchant_id bigint, provider_id bigint, invoice_id text, amount_minor bigint, currency text,
                   since timestamptz)
    language plpgsql stable rows 100
    set search_path = pg_catalog
as $$
begin
    return query select * from tekil.due_unknown_payments(most, before, 'infinity');
end
$$;

-- The withdrawals that wait for an engine or a provider, since when, and from when they need an operator. One that awaits a decision
-- is left out. A payout that the provider reports as pending is in transit.
create or replace view tekil.open_withdrawal as
select w.withdrawal_id, w.status, s.since, n.overdue_at is not null as is_in_transit,
       coalesce(n.overdue_at, s.since + case when w.status = 'Processing' then interval '15 minutes'
                                             when v.can_inquiry or v.can_idempotent then interval '5 minutes' else '0' end) as alarm_at
  from tekil.withdrawal w
  join tekil.provider v on v.provider_id = w.provider_id
  left join tekil.action_request q on q.request_id = w.withdrawal_id and w.approval = 'pending'
  left join lateral (select k.at from tekil.key_event k
                      where (k.merchant_id, k.idempotency_key, k.operation_id) = (w.merchant_id, w.idempotency_key, w.withdrawal_id)
                        and k.kind = 'withdrawal' and k.facts ->> 'status' = w.status
                      order by k.event_id desc limit 1) e on true
 cross join lateral (select greatest(e.at, w.created_at, case w.status when 'Processing' then q.updated_at end) as since) s
  left join lateral (select x.overdue_at from tekil.pending_operation x where x.kind = 'withdrawal' and x.id = w.withdrawal_id limit 1) n on true
 where w.completed_at is null and q.state is distinct from 'pending';

-- The Unknown payments, refunds and withdrawals that their provider reports as pending, and from when they need an operator.
-- A failed status inquiry leaves one pending; another amount does not. The time counts from the first report.
-- Each branch has its own join, so that it can start from the smaller side. reported_id may be a payment's step.
create or replace view tekil.pending_operation as
select o.kind, o.id, o.operation_id as reported_id, coalesce(o.pending_reason, o.usual_reason) as reason,
       o.at + coalesce(w.periods ->> o.pending_reason, w.periods ->> o.usual_reason)::interval as overdue_at
  from (select 'payment' as kind, r.operation_id as id, e.operation_id, e.at, e.pending_reason, 'processing' as usual_reason,
               -- Naming both tables delays this lookup until after the join.
               (select p.unknown_reason from tekil.payment p where p.operation_id = coalesce(e.operation_id, r.operation_id)) as cause
          from tekil.idempotency_record r join tekil.provider_report e on e.operation_id = r.operation_id and e.code = 'pending'
         where r.status = 'Unknown' and r.kind = 'payment'
        union all
        select 'payment', u.operation_id, e.operation_id, e.at, e.pending_reason, 'processing', u.unknown_reason
          from tekil.unknown_staged_payment u
          join tekil.provider_report e on e.operation_id = coalesce(u.open_id, u.operation_id) and e.code = 'pending'
         where u.open_id is not null or u.unknown_reason in ('page_overdue', 'pending')
        union all
        select 'refund', f.refund_id, e.operation_id, e.at, e.pending_reason, 'processing', f.unknown_reason
          from tekil.refund f join tekil.provider_report e on e.operation_id = f.refund_id and e.code = 'pending'
         where f.status = 'Unknown'
        union all
        select 'withdrawal', x.withdrawal_id, e.operation_id, e.at, e.pending_reason, 'in_transit', x.unknown_reason
          from tekil.withdrawal x join tekil.provider_report e on e.operation_id = x.withdrawal_id and e.code = 'pending'
         where x.completed_at is null and x.status = 'Unknown') o,
       tekil.pending_period w
 where o.cause not in ('not_found', 'amount_mismatch')
   and (select true from tekil.provider_report x where x.operation_id = o.operation_id and x.code <> 'pending' limit 1) is null;
grant select on tekil.pending_operation to tekil_engine;

-- The staged payments that are Unknown. `since` is the start of the step that has no outcome, or of the doubt: a hold may be
-- days older. open_id is that step, if there is one. A report on pending_id can make the payment pending.
create or replace view tekil.unknown_staged_payment as
select p.operation_id, p.merchant_id, p.idempotency_key, p.provider_id, p.invoice_id, p.amount_minor, p.currency, p.created_at,
       coalesce(o.created_at, p.updated_at) as since, o.operation_id as open_id, p.unknown_reason,
       case when p.unknown_reason in ('page_overdue', 'pending') then coalesce(o.operation_id, p.operation_id)
            when p.unknown_reason not in ('not_found', 'amount_mismatch') then o.operation_id end as pending_id
  from tekil.payment p
  left join lateral (select x.operation_id, x.created_at from tekil.payment_step x
                      where x.payment_id = p.operation_id and x.completed_at is null limit 1) o on true
 where p.stage = 'Unknown';

-- The reports that make an Unknown payment, step or refund pending and not overdue, if its cause allows that. This is
-- tekil.pending_operation for a reader that starts from the operations, and need not find them a second time.
create or replace view tekil.current_pending_report as
select e.operation_id, coalesce(e.pending_reason, 'processing') as reason
  from tekil.provider_report e, tekil.pending_period w
 where e.code = 'pending'
   and e.at + coalesce(w.periods ->> e.pending_reason, w.periods ->> 'processing')::interval > statement_timestamp()
   and exists (select from tekil.provider_report x
                where x.operation_id = e.operation_id and x.code <> 'pending') is not true;

-- How long an operation may be pending, by reason.
create or replace view tekil.pending_period as
select jsonb '{"customer_action":"1 hour", "insufficient_funds":"1 hour", "processing":"24 hours", "review":"72 hours",
               "credit_approval":"72 hours", "in_transit":"168 hours", "bank_transfer":"168 hours",
               "bank_debit":"336 hours"}' as periods;
