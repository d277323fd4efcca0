-- Cases that later evidence explains close without an operator.

-- Looks at a provider's cases again once one of its files has told more. What has explained itself is over: a missing charge that a line
-- tells, an answer that the books refused once and have taken since, a chargeback that was reversed. A charge that was written off and
-- is told after all is a case: its loss is none. What a held file tells explains nothing yet. It runs as the owner: an engine opens cases, and
-- closes none by itself.
create or replace function tekil.close_explained_cases(provider_id bigint) returns void
    language plpgsql security definer
    set search_path = pg_catalog
    set enable_seqscan = off
    set jit = off
as $$
#variable_conflict use_column
declare
    moment constant timestamptz := clock_timestamp();
    nobody constant uuid := '00000000-0000-0000-0000-000000000000';
begin
    if not exists (select from tekil.reconciliation_case) then
        return;
    end if;
    update tekil.reconciliation_case c set state = 'resolved', resolved_at = moment
     where c.state = 'open' and c.provider_id = close_explained_cases.provider_id
       and case c.kind
           when 'missing_charge' then exists (
               select from tekil.settlement_match m
                 join tekil.settlement_line l on l.line_id = m.line_id
                 join tekil.settlement_file f on f.file_id = l.file_id
                where m.leg_id = c.subject and f.consequences <> 'held')
           when 'missing_refund' then not exists (
               select from tekil.reconciliation_case_fact t
                 join tekil.refund r on r.refund_id = (t.facts ->> 'refundId')::uuid
                where t.case_id = c.case_id and not tekil.is_refund_told(r, 0))
           when 'cannot_post' then exists (
               select from tekil.payment p where p.operation_id = c.operation_id and p.status in ('Completed', 'Failed'))
           -- Each chargeback that was told has its own reversal, which came after it.
           when 'chargeback' then c.operation_id is null -- tekil.review_chargeback_cases follows the others
               and (select count(*) from tekil.reconciliation_case_fact f where f.case_id = c.case_id) <= (
               select count(*)
                 from tekil.settlement_line b
                 join tekil.settlement_line l on l.provider_id = c.provider_id and l.kind = 'chargeback_reversal' and l.is_booked
                                             and l.line_id > b.line_id and (l.currency, l.amount_minor) = (b.currency, -b.amount_minor)
                                             and (l.payment_id = b.payment_id or b.provider_ref in (l.provider_ref, l.original_ref)
                                                  or l.original_ref = b.original_ref)
                 join tekil.settlement_file f on f.file_id = l.file_id and f.consequences <> 'held'
                where b.line_id = c.line_id)
           else false end;
    perform tekil.open_subject_cases(array_agg('charge_found'::text), array_agg(t.operation_id), array_agg(t.subject), array_agg(t.line_id),
                array_agg('write-off of case ' || t.case_id || ', line ' || t.line_id || ', matched ' || extract(epoch from t.matched_at)), array_agg(t.facts), nobody)
       from (select c.operation_id, c.subject, c.case_id, l.line_id, m.at as matched_at,
                    jsonb_strip_nulls(jsonb_build_object('fileId', l.file_id, 'file', f.name, 'physicalLine', l.physical_line,
                        'kind', l.kind, 'providerReference', l.provider_ref, 'merchantReference', l.merchant_ref,
                        'amountMinor', l.amount_minor, 'currency', l.currency, 'writtenOffMinor', c.written_off_minor)) as facts
               from tekil.reconciliation_case c
              cross join lateral (select x.line_id, x.at from tekil.settlement_match x
                                    join tekil.settlement_line y on y.line_id = x.line_id
                                    join tekil.settlement_file z on z.file_id = y.file_id and z.consequences <> 'held'
                                   where x.leg_id = c.subject order by x.part limit 1) m
               join tekil.settlement_line l on l.line_id = m.line_id
               join tekil.settlement_file f on f.file_id = l.file_id
              where c.provider_id = close_explained_cases.provider_id and c.written_off_minor <> 0) t
     having count(*) > 0;
    if not exists (select from tekil.case_booking b where b.provider_id = close_explained_cases.provider_id) then
        return;
    end if;
    -- A charge whose difference was booked has since been settled with its original amount.
    perform tekil.open_subject_cases(array[c.kind], array[c.operation_id], array[c.subject], null, array['settled after case ' || c.case_id],
                array[jsonb_build_object('kind', 'sale', 'amountMinor', m.amount_minor, 'currency', c.currency)], nobody)
       from tekil.case_booking b
       join tekil.reconciliation_case c on c.case_id = b.case_id and c.kind in ('amount_mismatch', 'late_decline')
       join tekil.settlement_match m on m.leg_id = c.subject and m.at > c.resolved_at
      where b.provider_id = close_explained_cases.provider_id
        and exists (select from tekil.case_movements(c) x where x.amount_minor <> 0);
    -- A refund that was reversed because reports lacked it is in a file after all.
    perform tekil.open_subject_cases('{refund_contradicted}', array[r.operation_id], array[r.operation_id], null,
                array['refund ' || r.refund_id || ' found'],
                array[jsonb_build_object('refundId', r.refund_id, 'proof', 'refunded', 'amountMinor', r.amount_minor)], nobody)
       from tekil.case_booking b
       join tekil.reconciliation_case c on c.case_id = b.case_id and c.kind = 'missing_refund'
       join tekil.refund r on r.refund_id = b.refund_id
      where b.provider_id = close_explained_cases.provider_id and tekil.is_refund_told(r, 0);
end
$$;
grant execute on function tekil.close_explained_cases(bigint) to tekil_engine;

-- Closes the cases of refunds that nobody asked for here, and whose reference and money are those of a charge that is no payment's: the provider
-- has given back what it had taken too much. A charge that has become a payment's own was not too much. The charge's own case is over with it, where it tells of no other charge. It runs as the
-- owner: an engine opens cases, and closes none by itself.
create or replace function tekil.close_given_back(line_ids bigint[]) returns void
    language plpgsql security definer
    set search_path = pg_catalog
    set enable_seqscan = off
    set jit = off
as $$
begin
    with pairs as materialized (
        select r.case_id as refund_case, f.case_id as charge_case,
               (select count(*) from tekil.reconciliation_case_fact o where o.case_id = f.case_id) as charges
          from tekil.reconciliation_case r
          join tekil.settlement_line l on l.line_id = r.line_id
          join tekil.reconciliation_case_fact f
            on f.kind in ('duplicate_charge', 'late_capture', 'unexpected_charge') and f.truth in (l.original_ref, l.provider_ref, l.other_refs ->> 'alias')
           and f.facts ->> 'currency' = l.currency and (f.facts ->> 'amountMinor')::bigint = - l.amount_minor
          join tekil.reconciliation_case c on c.case_id = f.case_id and c.provider_id = r.provider_id
         where r.kind = 'unexpected_refund' and r.state = 'open' and r.line_id = any (line_ids)
           -- A charge that was posted to suspense needs its refund posted too.
           and not exists (select from tekil.case_booking b where b.case_id = c.case_id)
           and not exists (select from tekil.case_booking b where b.reference = f.truth and b.provider_id = c.provider_id)
           and (f.kind = 'late_capture' or (select m.line_id from tekil.settlement_match m where m.line_id = c.line_id) is null)
           and (select count(*) from tekil.reconciliation_case_fact o where o.case_id = r.case_id) = 1)
    update tekil.reconciliation_case c set state = 'resolved', resolved_at = clock_timestamp()
     where c.state = 'open'
       and c.case_id in (select p.refund_case from pairs p union all select p.charge_case from pairs p where p.charges = 1);
end
$$;
grant execute on function tekil.close_given_back(bigint[]) to tekil_engine;

-- Closes the unconfirmed_line cases of these payments once no listed operation is open. The line of one that has failed was a
-- decline, and settles nothing. It runs as the owner: an engine closes no cases by itself.
create or replace function tekil.close_unconfirmed_lines(payment_ids uuid[], instance uuid) returns void
    language sql security definer
    set search_path = pg_catalog
as $$
    select tekil.reverse_matches(array(
        select l.line_id from tekil.settlement_line l
          join tekil.payment p on p.operation_id = l.payment_id left join tekil.refund r on r.refund_id = l.refund_id
         where l.payment_id = any (payment_ids) and coalesce(r.status, p.status) = 'Failed'),
        'engine ' || instance, 'its payment or refund has failed');
    update tekil.reconciliation_case c set state = 'resolved', resolved_at = clock_timestamp()
     where c.kind = 'unconfirmed_line' and c.state = 'open' and c.subject = any (payment_ids)
       and not exists (select from tekil.settlement_line l
                         join tekil.payment p on p.operation_id = l.payment_id left join tekil.refund r on r.refund_id = l.refund_id
                        where l.payment_id = c.subject and l.unread_column is not null
                          and coalesce(r.status, p.status) not in ('Completed', 'Failed'));
$$;
grant execute on function tekil.close_unconfirmed_lines(uuid[], uuid) to tekil_engine;

-- A refund's line or its reversal may have opened a case before the other one came. Takes such lines out of the open
-- cases of these payments, and closes a case that has nothing else to report.
create or replace function tekil.close_offset_cases(payment_ids uuid[]) returns void
    language plpgsql security definer
    set search_path = pg_catalog
as $$
declare
    changed bigint[];
begin
    with voided as (
        update tekil.reconciliation_case_fact f set is_voided = true
          from tekil.reconciliation_case c, tekil.offset_refund_lines(c.operation_id, null) o
         where c.operation_id = any (payment_ids) and c.resolved_at is null
           and c.kind in ('unexpected_refund', 'refund_contradicted')
           and f.case_id = c.case_id and f.facts -> 'lineId' = to_jsonb(o.line_id) and not f.is_voided
        returning f.case_id)
    select array_agg(distinct v.case_id) into changed from voided v;
    if changed is null then
        return;
    end if;
    -- The event of a panel refund does not count once another event has canceled it.
    update tekil.reconciliation_case c set state = 'resolved', resolved_at = clock_timestamp()
     where c.case_id = any (changed) and c.state = 'open' and not exists (
           select from tekil.reconciliation_case_fact f
            where f.case_id = c.case_id and not f.is_voided and not f.facts ? 'cancels'
              and not exists (select from tekil.reconciliation_case_fact o
                               where o.case_id = c.case_id and o.facts ->> 'cancels' = f.truth));
    perform tekil.review_cases(changed);
end
$$;
grant execute on function tekil.close_offset_cases to tekil_engine;
