-- The provider's movements in a case about a charge.

-- The provider's movements behind a case about a charge, a fee or a chargeback. See tekil.case_movements.
create or replace function tekil.charge_movements(c tekil.reconciliation_case, paid tekil.payment) returns setof tekil.movement
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    latest constant tekil.case_report := (select r from tekil.case_report r where r.case_id = c.case_id and not tekil.is_duplicate(c.subject, r.reference)
                                           order by r.at desc limit 1);
    -- Earlier releases opened cases of the steps' own kinds.
    is_declined constant boolean := tekil.is_denial(latest.facts) and case c.kind when 'late_decline' then true
        when 'capture_contradicted' then paid.status = 'Completed' when 'cancellation_contradicted' then latest.facts ->> 'proof' = 'canceled' else false end;
    -- What was posted as the charge before any revision; null if nothing was.
    posted constant bigint := case paid.status when 'Completed' then coalesce(paid.captured_minor, paid.amount_minor)
                                   else tekil.late_charge_minor(paid.operation_id) end;
    is_executed constant boolean := c.kind in ('amount_mismatch', 'capture_mismatch', 'late_decline') and not is_declined
        and (c.kind <> 'late_decline' or latest.case_id is not null);
begin
    return query
    with report as (select * from tekil.case_report r where r.case_id = c.case_id),
    line as (
        select l.* from tekil.settlement_line l join tekil.settlement_file f on f.file_id = l.file_id
         where l.payment_id = paid.operation_id and l.is_booked and f.consequences <> 'held'
           and not exists (select from tekil.told_elsewhere(l))),
    -- The payment's own charge. A second charge has a case of its own.
    capture as (
        select * from line l
         where l.kind in ('sale', 'capture_reversal') and not exists (
               select from tekil.case_report r
                where r.kind = 'duplicate_charge' and r.subject = c.subject
                  and (r.line_id = l.line_id or (r.line_id is null or l.other_refs ? 'itemRemainder' and r.truth <> paid.provider_reference)
                                                and r.truth = l.provider_ref))),
    mismatch (amount_minor, currency) as (
        select coalesce((k.corrected ->> 'amountMinor')::bigint, l.amount_minor + tekil.item_remainder(l.other_refs), l.amount_minor),
               coalesce(k.corrected ->> 'currency', l.currency)
          from capture l
          left join lateral (select r.facts -> 'correction' as corrected from tekil.case_report r
                              where r.kind = 'corrected_line' and r.subject = c.subject and r.line_id = l.line_id
                              order by r.at desc limit 1) k on true
        union all
        (select r.amount_minor, r.currency from report r where not exists (select from capture) order by r.at desc limit 1)
        union all
        -- Instalments that are not due yet are no difference.
        select -posted * coalesce(i.due, 1) / coalesce(i.total, 1)
                   - tekil.resolved_excess(paid.operation_id), paid.currency
          from (select nullif(count(distinct l.instalment), 0) as due, max(l.instalments) as total
                  from capture l where l.instalments > 1 and l.instalment > 0) i),
    -- Charges beside the payment's own: booked earlier, or in this case and not returned by the provider.
    extra as (
        select * from tekil.case_report r
         where r.kind = c.kind and r.subject = c.subject
           and (exists (select from tekil.case_booking b where b.case_id = r.case_id)
                or r.case_id = c.case_id and not exists (
                       select from line l where l.kind = 'refund' and l.refund_id is null and l.amount_minor = -r.amount_minor
                                            and r.reference in (l.provider_ref, l.original_ref))))
    select 'amount ' || c.subject, 'adjustment', sum(m.amount_minor)::bigint, m.currency, null::uuid, null::text, null::bigint
      from mismatch m
     where (is_executed or c.kind = 'corrected_line' and exists (select from report r join capture l using (line_id)))
       and not exists (select from mismatch x where x.amount_minor is null)
     group by m.currency
    union all
    select 'decline ' || c.subject, 'adjustment',
           -- A settlement after the decline shows that it was charged after all, unless a void takes it back.
           case when is_executed or exists (select from tekil.settlement_match m join capture l using (line_id) where m.at > latest.at)
                                    and not exists (select from line l where l.kind = 'void' and l.refund_id is null) then 0
                else (select coalesce(sum(b.amount_minor), 0) from tekil.case_booking b
                       where b.operation_id = c.subject and b.movement = 'decline ' || c.subject) - tekil.moved_minor(c.subject) end::bigint,
           paid.currency, null, null, null
     where (is_declined or is_executed) and posted is not null
    union all
    -- The provider has withdrawn a duplicate that was booked, or has reinstated it.
    select 'declined duplicate ' || d.reference, 'adjustment',
           case when tekil.is_denial(r.facts) then -coalesce(d.amount_minor, paid.amount_minor) else 0 end, d.currency, null, null, null
      from (select distinct on (1) tekil.charge_reference(c.subject, x.reference) as reference, x.facts from report x order by 1, x.at desc) r
      join tekil.case_report d on d.kind in ('duplicate_charge', 'late_capture') and d.subject = c.subject and d.reference = r.reference
     where c.kind = 'late_decline' and tekil.is_duplicate(c.subject, r.reference) and exists (select from tekil.case_booking b where b.case_id = d.case_id)
    union all
    -- A response and a line are the same charge if either lacks a reference.
    select c.kind || ' ' || c.subject, 'adjustment', sum(coalesce(r.amount_minor, paid.amount_minor))::bigint, r.currency, null, null, null
      from extra r
     where c.kind in ('late_capture', 'duplicate_charge')
       and (r.line_id is not null or not exists (
               select from extra o where o.truth <> r.truth and (r.reference is null or o.line_id is not null and o.reference is null)))
     group by r.currency
    union all
    select coalesce((select min(b.movement) from tekil.case_booking b join tekil.reconciliation_case o using (case_id, provider_id)
                      where b.provider_id = c.provider_id and o.kind = c.kind
                        and o.facts -> 'operationReference' = r.facts -> 'operationReference'
                        and (r.reference is null or not o.facts ? 'providerReference')), 'charge ' || r.truth),
           'adjustment', r.amount_minor, r.currency, null, r.truth, r.line_id
      from report r
     where c.kind = 'unexpected_charge' and not exists (select from tekil.payment p where p.operation_id = c.subject)
    union all
    select m.movement, 'chargeback', m.amount_minor, m.currency, null, null, null
      from tekil.chargeback_movements(paid.operation_id) m where c.kind in ('chargeback', 'chargeback_reversed')
    union all
    select 'chargebacks ' || c.subject, 'chargeback', (r.facts ->> 'amountMinor')::bigint, r.currency, null, r.reference, null
      from report r where c.kind in ('chargeback', 'chargeback_reversed') and paid.operation_id is null
    union all
    select 'fees ' || c.subject, 'adjustment', (c.facts ->> 'expectedMinor')::bigint - (c.facts ->> 'amountMinor')::bigint,
           c.currency, null, null, null
     -- Fees are posted as the provider kept them, except those of payments from accounts in files from before schema 118.
     where c.kind = 'fee_variance' and not exists (select from tekil.clearing_line l where l.line_id = c.line_id)
       and not exists (select from tekil.settlement_line l join tekil.settlement_file f using (file_id) where l.line_id = c.line_id and f.is_posted_whole)
    union all
    select 'correction ' || r.line_id, 'adjustment', sum((v.facts ->> 'amountMinor')::bigint * v.sign)::bigint,
           v.facts ->> 'currency', null, null, null
      from (select distinct on (x.line_id) * from report x order by x.line_id, x.at desc) r
     cross join lateral (values (r.facts -> 'correction', 1), (r.facts, -1)) v (facts, sign)
     where c.kind = 'corrected_line' and not exists (select from capture l where l.line_id = r.line_id)
       -- A line that was never posted has a case of its own, and its correction changes nothing in the ledger.
       and exists (select from tekil.settlement_match m where m.line_id = r.line_id)
     group by r.line_id, v.facts ->> 'currency';
end
$$;

-- Whether this reference is that of a payment's second charge. A Failed payment's first charge is its earliest late one.
create or replace function tekil.is_duplicate(payment uuid, reference text) returns boolean
    language plpgsql stable security definer
    set search_path = pg_catalog
as $$
begin
    return exists (select from tekil.reconciliation_case_fact f join tekil.payment p on p.operation_id = payment
                    where f.kind = 'duplicate_charge' and f.subject = payment and f.truth = tekil.charge_reference(payment, reference)
                      and f.truth is distinct from p.provider_reference and not f.is_voided)
        or (tekil.charge_reference(payment, reference) in (
                select r.reference from tekil.case_report r where r.kind = 'late_capture' and r.subject = payment and r.reference is not null
                 order by r.at, r.truth offset 1)) is true;
end
$$;
grant execute on function tekil.is_duplicate to tekil_engine;

-- Whether the ledger has the decline of a payment's extra charge with this reference.
create or replace function tekil.is_declined_duplicate(payment uuid, reported text) returns boolean
    language plpgsql stable security definer
    set search_path = pg_catalog
as $$
begin
    return (select sum(b.amount_minor) < 0 from tekil.case_booking b
             where b.operation_id = payment and b.movement = 'declined duplicate ' || tekil.charge_reference(payment, reported)) is true;
end
$$;
grant execute on function tekil.is_declined_duplicate to tekil_engine;
