-- needs: bookings/is_declined_duplicate corrections/moved_minor corrections/credited_minor bookings/case_report settlement/files/told_elsewhere
-- What the provider charged beside a payment: a second charge of a Completed one, or any charge of a Failed one.
-- Statuses: due | refunding | refund_unknown | refunded | charged_back | closed (its case was closed without a refund).
-- is_return_posted: the provider refunded it by itself, and that was posted. obstacle: the code why Tekil cannot refund it.
create or replace function tekil.extra_charges(paid tekil.payment)
    returns table (case_id bigint, reference text, amount_minor bigint, currency text, reported_at timestamptz, status text,
                   is_return_posted boolean, obstacle text)
    language plpgsql stable rows 1
    set search_path = pg_catalog
    set jit = off
as $$
#variable_conflict use_column
declare
    extra_kind constant text := case paid.status when 'Failed' then 'late_capture' else 'duplicate_charge' end;
begin
    if not exists (select from tekil.reconciliation_case c where c.operation_id = paid.operation_id and c.kind = extra_kind) then
        return;
    end if;
    return query
    with report as (
        select r.*, coalesce(r.amount_minor, paid.amount_minor) as charged from tekil.case_report r
         where r.kind = extra_kind and r.subject = paid.operation_id
           and not exists (select from tekil.action_request q
                            where q.operation_id = paid.operation_id and q.object_id = r.case_id::text and q.kind = 'close_case'
                              and q.state = 'executed' and q.reason_code = 'report_wrong')
           -- The line has since become the payment's own charge, or is no longer this payment's.
           and not exists (select from tekil.settlement_line l left join tekil.settlement_match m using (line_id)
                            where l.line_id = r.line_id and extra_kind = 'duplicate_charge'
                              and (m.line_id is not null or l.payment_id is distinct from paid.operation_id))),
    charge as (
        select r.*, c.state, f.status as refund_status,
               exists (select from tekil.case_booking b where b.case_id = r.case_id) as is_posted,
               n.refunded >= r.charged as has_refund_line, greatest(n.charged_back, e.taken) >= r.charged as is_charged_back,
               n.refunded > 0 or n.charged_back > 0 or e.taken > 0 as is_partly_returned,
               array(select q.kind from tekil.action_request q
                      where q.operation_id = paid.operation_id and q.object_id = r.case_id::text and q.state = 'executed') as actions
          from report r
          join tekil.reconciliation_case c on c.case_id = r.case_id
          -- What the provider's files return of it, apart from Tekil's own refunds.
          cross join lateral (
              select coalesce(-sum(l.amount_minor) filter (where l.kind in ('refund', 'void', 'refund_reversal')), 0) as refunded,
                     coalesce(-sum(l.amount_minor) filter (where l.kind in ('chargeback', 'chargeback_reversal')), 0) as charged_back
                from tekil.settlement_line l
               where l.payment_id = paid.operation_id and l.refund_id is null and r.reference in (l.provider_ref, l.original_ref)
                 and (r.reference is distinct from paid.provider_reference or extra_kind = 'late_capture' or l.kind in ('refund', 'void'))
                 and (select x.consequences from tekil.settlement_file x where x.file_id = l.file_id) <> 'held'
                 and not exists (select from tekil.told_elsewhere(l))) n
          -- An event reports a dispute days before a file does. With several extra charges, it must name this one.
          cross join lateral (
              select coalesce(sum(d.taken_minor), 0) as taken from tekil.dispute d
               where d.operation_id = paid.operation_id and d.merchant_id is null and d.currency = r.currency
                 and ((select count(*) from report) = 1 or exists (
                          select from tekil.dispute_report s
                           where s.operation_id = paid.operation_id and s.reference is not distinct from d.reference
                             and tekil.charge_reference(paid.operation_id, s.charge_reference) = r.reference))) e
          left join tekil.refund f on f.operation_id = paid.operation_id and tekil.charge_reference(f.operation_id, f.charge_reference) = r.reference
                                  and f.status <> 'Failed' and f.reversed_at is null
         -- A response and a line are the same charge if either lacks a reference.
         where r.line_id is not null or not exists (
               select from report o where o.truth <> r.truth and (r.reference is null or o.line_id is not null and o.reference is null))),
    judged as (
        select x.*, x.refund_status is null
                    and row_number() over (partition by x.charged, x.currency, x.refund_status is null order by x.has_refund_line desc, x.at, x.truth)
                        <= (select count(*) from tekil.case_booking b
                             where b.operation_id = paid.operation_id and b.kind = 'adjustment' and b.refund_id is null
                               and b.movement ~ 'refund ' and (b.amount_minor, b.currency) = (-x.charged, x.currency)) as is_returned
          from charge x)
    select j.case_id, j.reference, j.charged, j.currency, j.at,
           case when j.refund_status = 'Processing' then 'refunding'
                when j.refund_status = 'Unknown' then 'refund_unknown'
                when j.refund_status = 'Completed' or j.is_returned or 'return_charge' = any (j.actions)
                     or j.has_refund_line and not j.is_posted then 'refunded'
                when j.is_charged_back then 'charged_back'
                when 'close_case' = any (j.actions) or paid.status = 'Failed' and j.state <> 'open' and (select count(*) from judged) = 1
                     and tekil.moved_minor(paid.operation_id) <= tekil.credited_minor(paid) -- declined, or credited to its account
                  or tekil.is_declined_duplicate(paid.operation_id, j.reference)
                    then 'closed'
                when j.state = 'open' or exists (select from tekil.case_booking b where b.operation_id = paid.operation_id
                                                    and b.movement like extra_kind || ' %') then 'due'
                -- tekil.close_given_back resolved it by a refund line that names no payment.
                when exists (select from tekil.reconciliation_case k join tekil.settlement_line l using (line_id)
                              where k.kind = 'unexpected_refund' and l.provider_id = paid.provider_id and l.amount_minor = -j.charged
                                and j.reference in (l.provider_ref, l.original_ref)) then 'refunded'
                else 'closed' end,
           j.is_returned,
           case when j.has_refund_line or exists (select from tekil.reconciliation_case c
                         where c.operation_id = paid.operation_id and c.state = 'open'
                           and c.kind in ('unexpected_refund', 'refund_contradicted', 'chargeback', 'late_decline'))
                     then 'refund_reported'
                -- Under the payment's own reference it may be one charge that a file lists twice.
                when paid.status = 'Failed' and exists (select from tekil.case_booking b
                         where b.operation_id = paid.operation_id and b.movement = 'amount ' || paid.operation_id)
                     or j.is_partly_returned or j.reference is null or j.currency <> paid.currency or extra_kind = 'duplicate_charge' and (
                         j.reference = paid.provider_reference
                         -- Until its alias is known, a Stripe charge id may be the payment's own.
                         or paid.provider_reference like 'pi\_%' and j.reference not like 'pi\_%'
                            and not exists (select from tekil.charge_alias a where a.operation_id = paid.operation_id)
                            and not exists (select from tekil.settlement_match m where m.leg_id = paid.operation_id)
                         or exists (select from tekil.settlement_match m join tekil.settlement_line l using (line_id)
                                     where m.leg_id = paid.operation_id and l.provider_ref = j.reference))
                     then 'refund_at_provider' end
      from judged j order by j.at, j.truth;
end
$$;
revoke all on function tekil.extra_charges(tekil.payment) from public;
