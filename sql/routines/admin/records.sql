-- What the console's record of an operation derives from several tables.

-- A payment's shown_status and effective amount_minor, with the members of tekil.payment_cost. disputed_minor is the part of
-- charged_back_minor that the issuer has not decided yet, and evidence_due_us the earliest deadline of those disputes.
create or replace function tekil.payment_summary(paid tekil.payment) returns jsonb
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    status constant text := coalesce(paid.stage, paid.status);
    cost record;
    disputes record;
    has_extra boolean;
    corrected tekil.correction;
    failed_refund_minor constant bigint := (
        select sum(u.refund_minor) from tekil.open_follow_up u where u.payment_id = paid.operation_id);
begin
    select * into cost from tekil.payment_cost(paid);
    select count(*) > 0 as is_open, coalesce(sum(d.taken_minor), 0) as taken_minor, min(d.evidence_due_at) as due_at into disputes
      from tekil.dispute d where d.operation_id = paid.operation_id and d.status = 'open' and d.merchant_id is not null;
    if exists (select from tekil.reconciliation_case c where c.operation_id = paid.operation_id and c.resolved_at is null) then
        cost.refundable_minor := greatest(tekil.refund_room(paid), 0);
    end if;
    if cost.adjusted_minor <> 0 or cost.extra_charges > 0 then
        corrected := tekil.current_correction(paid.operation_id);
    end if;
    has_extra := cost.extra_charges > 0 and (cost.extra_minor = 0 or cost.extra_refunded_minor < cost.extra_minor);
    return to_jsonb(cost) || jsonb_build_object(
        'amount_minor', case when paid.completed_at is null then paid.amount_minor else coalesce(corrected.amount_minor, cost.charged_minor) end,
        'is_disputed', disputes.is_open, 'disputed_minor', least(disputes.taken_minor, cost.charged_back_minor),
        'evidence_due_us', (extract(epoch from disputes.due_at) * 1000000)::bigint,
        'failed_refund_minor', least(coalesce(failed_refund_minor, 0), cost.refundable_minor),
        'shown_status', case
            when corrected.outcome <> paid.status then 'Corrected' || corrected.outcome
            when has_extra and status in ('Canceled', 'Failed') then status || 'ButCharged'
            when has_extra and cost.extra_charges = 1 then 'ChargedTwice'
            when has_extra then 'Charged' || cost.extra_charges + 1 || 'Times'
            when status <> 'Completed' then status
            when disputes.is_open then 'Disputed'
            when cost.charged_back_minor > 0 then 'ChargedBack'
            when failed_refund_minor > 0 and cost.refundable_minor > 0 then 'RefundFailed'
            when cost.refunded_minor > 0 and cost.refunded_minor < cost.charged_minor then 'PartlyRefunded'
            when cost.refunded_minor > 0 then 'Refunded'
            when cost.adjusted_minor <> 0 then 'Adjusted'
            when cost.extra_charges > 0 then 'DuplicateRefunded'
            else status end);
end
$$;

-- Who decided the outcome of a payment, refund or withdrawal: provider, settlement (a file), operator, or engine (it was refused or
-- never sent). Null while it is open.
create or replace function tekil.outcome_source(id uuid) returns text
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    return (
        select case when o.cause = 'settlement' then 'settlement'
                    when o.cause in ('insufficient_funds', 'account_closed', 'not_sent', 'send_deadline') and not o.is_declined then 'engine'
                    when o.instance_id is null and (o.was = 'Unknown' or o.cause like 'request %') then 'operator'
                    else 'provider' end
          from ((select h.cause, h.instance_id, h.from_status, exists (select from tekil.provider_attempt a
                                                                       where a.operation_id = id and a.state = 'answered')
                   from tekil.payment p join tekil.payment_history h on h.operation_id = id
                  where p.operation_id = id and p.completed_at is not null order by h.version desc limit 1)
                union all
                (select c.cause, c.instance_id, c.from_status, f.decline_code is not null
                   from tekil.refund f join tekil.refund_state_change c on c.refund_id = id
                  where f.refund_id = id and f.completed_at is not null order by c.version desc limit 1)
                union all
                (select coalesce(k.facts ->> 'cause', k.facts ->> 'code'), k.instance_id, null, k.facts ->> 'step' <> 'declined'
                   from tekil.withdrawal w
                   join tekil.key_event k on (k.merchant_id, k.idempotency_key, k.operation_id) = (w.merchant_id, w.idempotency_key, id)
                  where w.withdrawal_id = id and w.completed_at is not null and k.kind = 'withdrawal' and k.facts ->> 'status' = w.status
                  order by k.event_id limit 1)) o (cause, instance_id, was, is_declined));
end
$$;

-- The latest other payments for this payment's invoice: same merchant, invoice and payment type.
create or replace function tekil.invoice_payments(id uuid) returns setof tekil.payment
    language plpgsql stable rows 1
    set search_path = pg_catalog
    set enable_seqscan = off
as $$
begin
    return query
    select o.* from tekil.payment p
     cross join lateral (select * from tekil.payment x
                          where x.invoice_id = p.invoice_id and x.merchant_id + 0 = p.merchant_id and x.payment_type = p.payment_type
                            and x.operation_id <> id
                          order by x.status = 'Failed', x.created_at desc limit 20) o
     where p.operation_id = id;
end
$$;

-- The course of a payment's disputes, as events of its history: each one's opening, postings and outcome. `isReported` marks what came
-- from the provider rather than from an operator or the ledger. `place` orders events of one instant, after those of the key.
create or replace function tekil.dispute_events(payment uuid)
    returns table (dispute_id uuid, facts jsonb, at timestamptz, place bigint)
    language plpgsql stable rows 1
    set search_path = pg_catalog
    set enable_seqscan = off
as $$
begin
    return query
    select d.dispute_id,
           jsonb_strip_nulls(jsonb_build_object('step', e.step, 'amountMinor', e.amount_minor, 'currency', e.currency,
               'providerReference', d.reference, 'isReported', e.is_report and d.source <> 'operator')),
           e.at, 9000000000000000000 + e.place
      from tekil.dispute d
     cross join lateral (
        select 'opened', d.amount_minor, d.currency, true, d.opened_at, 1
        union all
        select d.status, null, null, d.status <> 'voided', d.closed_at, 2 where d.closed_at is not null
        union all
        select case when p.amount_minor > 0 then 'taken' when p.amount_minor < 0 then 'returned'
                    when p.fee_minor > 0 then 'fee' else 'fee_returned' end,
               abs(p.amount_minor + p.fee_minor), p.currency, false,
               (select t.posted_at from tekil.ledger_transaction t where t.transaction_id = p.transaction_id),
               case when p.fee_minor = 0 then 3 else 4 end
          from tekil.dispute_posting p where p.dispute_id = d.dispute_id) e (step, amount_minor, currency, is_report, at, place)
     where d.operation_id = payment;
end
$$;

-- The settlement lines of a payment, refund or withdrawal, as events of its history: at the time of their match, or else of their import.
-- Fees and chargebacks are left out, because they confirm no operation. `place` orders events of one instant.
create or replace function tekil.settled_events(record_kind text, id uuid, payment uuid)
    returns table (facts jsonb, at timestamptz, place bigint)
    language plpgsql stable rows 1
    set search_path = pg_catalog
    set enable_seqscan = off
as $$
begin
    return query
    select jsonb_strip_nulls(jsonb_build_object('file', f.name, 'physicalLine', l.physical_line, 'amountMinor', l.amount_minor,
               'currency', l.currency, 'providerReference', l.provider_ref, 'refundId', l.refund_id,
               'isMatched', m.at is not null or l.kind = 'withdrawal')),
           coalesce(m.at, f.imported_at), l.line_id
      from ((select x.* from tekil.settlement_line x
              where x.payment_id = payment and x.kind in ('sale', 'refund', 'void')
                and (record_kind = 'payment' or x.refund_id = id) limit 100)
            union all
            (select x.* from tekil.settlement_line x where x.withdrawal_id = id and x.kind <> 'fee' limit 100)) l
     cross join lateral (select y.name, y.imported_at from tekil.settlement_file y where y.file_id = l.file_id offset 0) f
      left join lateral (select y.at from tekil.settlement_match y where y.line_id = l.line_id offset 0) m on true;
end
$$;
