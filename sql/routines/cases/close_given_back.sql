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
revoke all on function tekil.close_given_back(bigint[]) from public;
grant execute on function tekil.close_given_back(bigint[]) to tekil_engine;
