-- What the ledger lacks of the movements that a provider has reported in a case.

-- What the ledger lacks of the provider's movements in a case: each movement's total, less what was booked under its key.
-- An amount of zero is fully booked. No row: the case has no difference, or its payment must be resolved first.
-- The lines of a canceled basket list whole items, but the provider returns only what refunds have left of the payment.
create or replace function tekil.case_movements(c tekil.reconciliation_case) returns setof tekil.movement
    language plpgsql stable
    set search_path = pg_catalog
    set plan_cache_mode = force_generic_plan -- one import may open hundreds of cases in a statement
    set enable_seqscan = off
    set jit = off
as $$
declare
    paid tekil.payment;
    movements tekil.movement[];
    m tekil.movement;
    booked bigint;
    cancellations bigint[] := '{}';
    unrefunded bigint;
begin
    select * into paid from tekil.payment p where p.operation_id = c.operation_id;
    if paid.status in ('Processing', 'Unknown') then
        return;
    elsif c.kind in ('withdrawal_mismatch', 'withdrawal_contradicted') then
        return query select * from tekil.withdrawal_movement(c);
        return;
    elsif c.kind = 'unexpected_withdrawal' then
        movements := array(select row (r.truth, 'adjustment', l.amount_minor, l.currency, null, l.provider_ref, l.line_id)::tekil.movement
                             from tekil.case_report r join tekil.settlement_line l using (line_id)
                            where r.case_id = c.case_id and l.withdrawal_id is null);
    elsif c.kind in ('refund_mismatch', 'refund_contradicted', 'missing_refund') then
        movements := array(select tekil.refund_movements(c));
    elsif c.kind <> 'unexpected_refund' then
        movements := array(select tekil.charge_movements(c, paid));
    -- The refund of a Failed payment only cancels its late capture, unless that was booked or there is none.
    elsif paid.status is distinct from 'Failed' or exists (select from tekil.case_booking b where b.operation_id = c.operation_id)
          or not exists (select from tekil.case_report r where r.kind = 'late_capture' and r.subject = c.operation_id) then
        movements := array(select tekil.panel_refund_movements(c));
        cancellations := array(
            select x.line_id from unnest(movements) x join tekil.settlement_line l on l.line_id = x.line_id
             where x.kind = 'reversal' and l.kind = 'void' and l.other_refs ? 'itemRemainder'
               and paid.status = 'Completed' and x.currency = paid.currency);
        unrefunded := (select k.charged_minor - k.refunded_minor from tekil.payment_cost(paid) k where cancellations <> '{}');
    end if;
    for m in select * from (select distinct on (x.movement, x.currency) * from unnest(movements) x
                             where x.amount_minor is not null and x.currency is not null
                             order by x.movement, x.currency, x.line_id) d
              order by (d.line_id = any (cancellations)) is true, d.movement, d.currency
    loop
        -- Cases of different kinds may report one refund.
        if m.kind = 'reversal' then
            m.movement := coalesce((
                select b.movement from tekil.case_booking b
                 where b.provider_id = c.provider_id and b.reference = m.reference and b.amount_minor < 0 and b.movement ~ 'refund '
                   and b.operation_id = coalesce(c.operation_id, b.operation_id) order by b.movement limit 1), m.movement);
        end if;
        -- Two lines are two movements, even where a provider reuses a reference.
        if exists (select from tekil.case_booking b
                    where b.provider_id = c.provider_id and b.movement = m.movement and b.line_id <> m.line_id) then
            m.movement := m.movement || ' line ' || m.line_id;
        end if;
        select sum(b.amount_minor) into booked from tekil.case_booking b
         where b.provider_id = c.provider_id and b.movement = m.movement and b.currency = m.currency;
        if booked is not null or m.amount_minor <> 0 then
            m.amount_minor := m.amount_minor - coalesce(booked, 0);
            if m.line_id = any (cancellations) then
                m.amount_minor := least(0, greatest(m.amount_minor, -unrefunded));
            elsif paid.operation_id is not null then
                m.amount_minor := m.amount_minor + tekil.booked_elsewhere(paid.operation_id, m);
            end if;
            unrefunded := unrefunded + case m.kind when 'reversal' then m.amount_minor else 0 end;
            return next m;
        end if;
    end loop;
end
$$;

-- Each fact of a case with the money and the settlement line that it reports. Amounts are unsigned.
-- An extra charge that was reported under two of its ids is listed once.
create or replace view tekil.case_report as
select f.case_id, f.kind, f.subject, f.truth, f.facts,
       case when f.kind in ('late_capture', 'duplicate_charge') then tekil.charge_reference(f.subject, f.facts ->> 'providerReference')
            else f.facts ->> 'providerReference' end as reference,
       (f.facts ->> 'refundId')::uuid as refund_id,
       coalesce(m.amount_minor, abs((f.facts ->> 'amountMinor')::bigint)) as amount_minor,
       coalesce(m.currency, f.facts ->> 'currency', c.currency) as currency,
       coalesce((f.facts ->> 'lineId')::bigint, case when f.facts = c.facts then c.line_id end, (
           select min(l.line_id) from tekil.settlement_line l
            where l.payment_id = c.operation_id and l.file_id = (f.facts ->> 'fileId')::bigint
              and l.physical_line = (f.facts ->> 'physicalLine')::bigint)) as line_id,
       f.at
  from tekil.reconciliation_case_fact f
  join tekil.reconciliation_case c on c.case_id = f.case_id
  left join lateral tekil.reported_money(f.facts ->> 'answer') m on true
 where not f.is_voided and (f.kind not in ('late_capture', 'duplicate_charge') or not exists (
       select from tekil.reconciliation_case_fact e
        where e.kind = f.kind and e.subject = f.subject and (e.at, e.truth) < (f.at, f.truth)
          and tekil.charge_reference(e.subject, e.truth) = tekil.charge_reference(f.subject, f.truth)));

-- Sets the money at risk of open cases to their unbooked difference, and closes those that only repeat what is booked.
create or replace function tekil.review_cases(case_ids bigint[]) returns void
    language plpgsql security definer
    set search_path = pg_catalog
    set jit = off
as $$
declare
    c tekil.reconciliation_case;
    at_risk numeric;
    is_booked boolean;
begin
    for c in select x.* from tekil.reconciliation_case x join tekil.case_kind k on k.kind = x.kind
              where x.case_id = any (case_ids) and x.state = 'open' and 'book_difference' = any (k.ends_by) order by x.case_id
    loop
        select greatest(sum(greatest(m.amount_minor, 0)) filter (where m.currency = c.currency),
                        sum(greatest(-m.amount_minor, 0)) filter (where m.currency = c.currency)),
               bool_and(m.amount_minor = 0)
          into at_risk, is_booked from tekil.case_movements(c) m;
        if at_risk is null and c.kind = 'unexpected_refund' then -- it cannot be booked yet
            select least(r.amount_minor, tekil.left_minor(p)) into at_risk
              from tekil.payment p,
                   (select sum(d.amount_minor) as amount_minor
                      from (select distinct x.reference, x.amount_minor, case x.facts ->> 'kind' when 'void' then x.line_id end
                              from tekil.case_report x where x.case_id = c.case_id and x.currency = c.currency) d) r
             where p.operation_id = c.operation_id and p.status = 'Completed' and r.amount_minor is not null;
        end if;
        if c.kind = 'unexpected_refund' and is_booked is null then -- it may only confirm refunds that operators have marked
            select bool_and(m.truth is not null) into is_booked
              from tekil.case_report r left join tekil.marked_refunds(c.operation_id) m using (case_id, truth) where r.case_id = c.case_id;
        end if;
        if is_booked then
            update tekil.reconciliation_case x set state = 'resolved', resolved_at = clock_timestamp() where x.case_id = c.case_id;
        elsif at_risk <> c.at_risk_minor then
            update tekil.reconciliation_case x set at_risk_minor = at_risk where x.case_id = c.case_id;
        end if;
        perform tekil.review_refunds_due(c.operation_id) where c.operation_id is not null;
    end loop;
    perform tekil.review_holds(case_ids);
exception when numeric_value_out_of_range then
    null; -- absurd amounts in a file must not keep its cases from opening
end
$$;
grant execute on function tekil.review_cases(bigint[]) to tekil_engine;

-- What the ledger lacks of the provider's movements for a case's withdrawal: negative if the provider has paid more.
-- No row if the withdrawal must be resolved first, or a report is in another currency.
create or replace function tekil.withdrawal_movement(c tekil.reconciliation_case) returns setof tekil.movement
    language sql stable
    set search_path = pg_catalog
as $$
    select 'withdrawal ' || w.withdrawal_id, 'adjustment', tekil.withdrawn_minor(w.withdrawal_id) - (tekil.reported_withdrawal(w, c.case_id, null)).net_minor,
           w.currency, null::uuid, w.provider_reference, null::bigint
      from tekil.withdrawal w
     where w.withdrawal_id = c.subject and w.completed_at is not null
       and not exists (select from tekil.case_report r where r.case_id = c.case_id and r.currency <> w.currency)
$$;
grant execute on function tekil.withdrawal_movement to tekil_engine;

-- Whether the facts of a case say that the provider did not execute the operation after all.
create or replace function tekil.is_denial(facts jsonb) returns boolean
    language sql immutable parallel safe
    return (facts ->> 'proof' in ('declined', 'refused', 'lapsed') or facts ->> 'proof' = 'canceled' and facts ? 'cancellationId') is true;
grant execute on function tekil.is_denial to tekil_engine;

-- Whether the provider's latest word on a case's operation agrees with Tekil again. It may only be late, so operators decide.
create or replace function tekil.is_retracted(c tekil.reconciliation_case) returns boolean
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    return c.kind ~ '^late_|_contradicted$|_mismatch$' and exists (
        select from tekil.judged_report r
         where r.owner_id = c.subject and (r.kind = 'dispute') = (c.kind = 'dispute_contradicted') and (r.kind = 'refund') = (c.kind like 'refund%')
         group by r.object_id
        having max(r.at) filter (where r.verdict = 'repeat' and r.report in ('executed', 'declined', 'lapsed', 'won') and r.at > c.opened_at)
             > max(r.at) filter (where r.verdict = 'contradiction' and r.report <> 'refunded' and (r.report, r.state) <> ('other_reference', 'Completed')))
        -- A duplicate's capture always contradicts its payment, so it is compared with the decline of the same charge.
        or c.kind = 'late_decline' and exists (
        select from tekil.judged_report r where r.owner_id = c.subject and r.object_id = c.subject
         group by tekil.charge_reference(c.subject, r.reference)
        having max(r.at) filter (where r.report = 'other_reference') > max(r.at) filter (where r.report = 'declined' and r.verdict = 'contradiction')
           and max(r.at) > c.opened_at);
end
$$;

-- A charge that fails after its success, such as a direct debit, is reported twice: by an event as a decline, and by
-- a report as a void line. Returns how much of such a movement was already booked through the other report.
create or replace function tekil.booked_elsewhere(payment uuid, m tekil.movement) returns bigint
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    decline constant text := 'decline ' || payment;
    declined bigint;
    voided bigint;
    is_void constant boolean := m.kind = 'reversal' and exists (
        select from tekil.settlement_line l where l.line_id = m.line_id and l.kind = 'void');
begin
    if m.amount_minor >= 0 or not (is_void or m.movement = decline) then
        return 0;
    end if;
    select -sum(b.amount_minor) filter (where b.movement = decline),
           -sum(b.amount_minor) filter (where v.is_void and r.reversed_at is null and not tekil.is_duplicate(payment, v.reference))
      into declined, voided
      from tekil.case_booking b
      left join tekil.refund r on r.refund_id = b.refund_id
      -- A voided file loses its lines, but its bookings and their facts stay.
      left join lateral (
          select true, l.provider_ref from tekil.settlement_line l where l.line_id = b.line_id and l.kind = 'void'
          union all
          select true, f.facts ->> 'providerReference' from tekil.reconciliation_case_fact f
           where f.case_id = b.case_id and f.is_voided and f.facts @> jsonb_build_object('kind', 'void', 'lineId', b.line_id)
          limit 1) v (is_void, reference) on true
     where b.operation_id = payment and b.currency = m.currency;
    return least(-m.amount_minor, greatest(0, case when is_void then declined else voided end));
end
$$;

-- What a payment's account still has of it: its credit, less refunds and the differences that were booked against it.
-- No case holds or debits more than that. Disputes are not deducted, because they may be won.
create or replace function tekil.left_minor(paid tekil.payment) returns bigint
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    return greatest(0, tekil.credited_minor(paid) - paid.refunded_minor + (
        select coalesce(sum(e.amount_minor), 0)
          from tekil.case_booking b
          join tekil.ledger_entry e on e.transaction_id = b.transaction_id and e.account_id = paid.collection_account_id
         where b.operation_id = paid.operation_id and b.kind = 'adjustment'));
end
$$;

-- The excess over a payment's amount that its resolution as charged has posted to suspense.
create or replace function tekil.resolved_excess(payment uuid) returns bigint
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    return (select coalesce((select e.amount_minor from tekil.ledger_entry e where e.transaction_id = payment and e.line = 4), 0));
end
$$;
