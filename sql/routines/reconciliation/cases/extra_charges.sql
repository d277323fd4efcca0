-- What a payment cost its customer, including charges that the provider made beside it.

-- What a payment cost its customer, in the payment's currency. Every display and refund limit takes its figures from here.
--   charged     the payment's own charge, with the posted adjustments; for a payment that is not Completed, the amount asked for
--   refunded    what the provider returned of that charge
--   extra       charges beside it (tekil.extra_charges), and what of them was refunded or charged back
--   net         what the customer has paid in the end
--   refundable  what a new refund may have: at most what the merchant was credited, and what the customer still pays
create or replace function tekil.payment_cost(paid tekil.payment, out charged_minor bigint, out adjusted_minor bigint,
    out refunded_minor bigint, out refund_held_minor bigint, out charged_back_minor bigint, out extra_charges int,
    out extra_minor bigint, out extra_refunded_minor bigint, out net_minor bigint, out refundable_minor bigint)
    language plpgsql stable security definer
    set search_path = pg_catalog
as $$
declare
    credited constant bigint := coalesce(paid.captured_minor, paid.amount_minor);
    own_amount constant text := 'amount ' || paid.operation_id;
    of_refunds bigint;
    of_extra_charges bigint;
begin
    select 0, 0, 0, 0, 0, 0 into adjusted_minor, of_refunds, extra_charges, extra_minor, extra_refunded_minor, of_extra_charges
     where not exists (select from tekil.case_booking b where b.operation_id = paid.operation_id)
       and not exists (select from tekil.reconciliation_case c where c.operation_id = paid.operation_id);
    if not found then
        -- A charge in another currency is posted as the whole amount back and another one taken, which is no smaller charge.
        select coalesce(sum(b.amount_minor) filter (where b.movement = 'decline ' || paid.operation_id), 0)
                   + case when bool_or(b.movement = own_amount and b.currency <> paid.currency) then 0
                          else coalesce(sum(b.amount_minor) filter (where b.movement = own_amount), 0) end,
               coalesce(sum(b.amount_minor) filter (where b.currency = paid.currency and b.movement <> own_amount
                                                      and b.movement ~ 'refund |^amount |^returned '), 0)
          into adjusted_minor, of_refunds
          from tekil.case_booking b where b.operation_id = paid.operation_id and b.kind = 'adjustment' and b.refund_id is null;
        select count(*), coalesce(sum(x.amount_minor) filter (where x.currency = paid.currency), 0),
               coalesce(sum(x.amount_minor) filter (where x.currency = paid.currency and x.status in ('refunded', 'charged_back')), 0),
               coalesce(sum(x.amount_minor) filter (where x.currency = paid.currency and x.is_return_posted), 0)
          into extra_charges, extra_minor, extra_refunded_minor, of_extra_charges from tekil.extra_charges(paid) x;
    end if;
    adjusted_minor := adjusted_minor + tekil.resolved_excess(paid.operation_id);
    charged_minor := credited + adjusted_minor;
    refunded_minor := paid.refunded_minor - of_refunds - of_extra_charges;
    refund_held_minor := paid.refund_held_minor;
    charged_back_minor := paid.charged_back_minor;
    net_minor := case paid.status when 'Completed' then charged_minor else 0 end - refunded_minor - charged_back_minor
                 + extra_minor - extra_refunded_minor;
    refundable_minor := greatest(0, least(credited - paid.refunded_minor, charged_minor - refunded_minor)
                                    - refund_held_minor - charged_back_minor);
end
$$;
grant execute on function tekil.payment_cost(tekil.payment) to tekil_engine;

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

-- The facts of a payment's unexpected_refund cases that only confirm what operators have said with return_charge: the
-- provider has refunded an extra charge. That money never was the merchant's, so such a refund is neither held nor booked.
--
-- A refund often has only a reference of its own, so each marked charge takes the first unbooked line of its amount. An
-- event counts likewise, unless lines under other references have taken those charges. A charge that was posted to
-- suspense is left out, because its refund must be posted too.
create or replace function tekil.marked_refunds(payment uuid) returns table (case_id bigint, truth text)
    language plpgsql stable
    set search_path = pg_catalog
as $$
#variable_conflict use_column
declare
    -- A request is still `approved` while it runs, and has resolved its case by then.
    marked_cases constant bigint[] := array(
        select c.case_id from tekil.action_request q
          join tekil.reconciliation_case c on c.operation_id = q.operation_id and c.case_id::text = q.object_id
         where q.operation_id = payment and q.kind = 'return_charge' and q.state in ('approved', 'executed')
           and c.state = 'resolved' and not exists (select from tekil.case_booking b where b.case_id = c.case_id));
begin
    if marked_cases = '{}' then
        return;
    end if;
    return query
    with marked as (
        select x.amount_minor, x.currency, x.reference
          from tekil.payment p, tekil.extra_charges(p) x
         where p.operation_id = payment and x.case_id = any (marked_cases)
           -- Its refund is known already, from a line that names only the charge.
           and not exists (select from tekil.reconciliation_case c join tekil.settlement_line l using (line_id)
                            where c.kind = 'unexpected_refund' and c.operation_id is null and c.provider_id = p.provider_id
                              and x.reference in (l.provider_ref, l.original_ref))),
    refund as (
        select r.case_id, r.truth, r.amount_minor, r.currency, r.at, r.line_id,
               case when l.line_id is null then r.reference else tekil.refund_reference(l) end as reference,
               exists (select from marked m where m.reference in (r.reference, l.original_ref)) as names_charge
          from tekil.case_report r left join tekil.settlement_line l on l.line_id = r.line_id
         where r.kind = 'unexpected_refund' and r.subject = payment and not r.facts ? 'cancels'
           and (r.line_id is null or l.line_id is not null)
           and not exists (select from tekil.case_booking b
                            where b.operation_id = payment and (b.line_id = r.line_id or b.reference = r.reference))),
    ranked as (
        select r.*, (select count(*) from marked m where (m.amount_minor, m.currency) = (r.amount_minor, r.currency)) as charges,
               row_number() over (partition by r.amount_minor, r.currency, r.line_id is null
                                  order by r.names_charge desc, r.at, r.line_id, r.truth) as place
          from refund r)
    select r.case_id, r.truth from ranked r
     where r.place + (select count(*) from ranked l
                       where r.line_id is null and l.line_id is not null and l.place <= l.charges
                         and (l.amount_minor, l.currency) = (r.amount_minor, r.currency) and l.reference <> r.reference) <= r.charges;
end
$$;

-- Keeps a payment's resolved cases listed while an extra charge of theirs is not refunded.
create or replace function tekil.review_refunds_due(payment uuid) returns void
    language plpgsql security definer
    set search_path = pg_catalog
as $$
begin
    update tekil.reconciliation_case c set is_refund_due = not c.is_refund_due
     where c.operation_id = payment and c.state = 'resolved' and c.kind in ('duplicate_charge', 'late_capture')
       and c.is_refund_due <> exists (select from tekil.payment p, tekil.extra_charges(p) x
                                       where p.operation_id = payment and x.case_id = c.case_id and x.status in ('due', 'refunding', 'refund_unknown'));
end
$$;

-- The warning for an action that resolves a case and leaves its customer without the refund of an extra charge.
create or replace function tekil.owed_warning(c tekil.reconciliation_case, code text) returns jsonb
    language sql stable
    set search_path = pg_catalog
as $$
    select case when exists (select from tekil.payment p, tekil.extra_charges(p) x
                              where p.operation_id = (c).operation_id and x.case_id = (c).case_id and x.status = 'due')
                then jsonb_build_array(code) else '[]' end
$$;
