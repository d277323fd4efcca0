-- needs: clearing/lines/may_be_ours
-- When a provider becomes shared: resolves the open cases of other systems' lines, and has all such lines posted.
create or replace function tekil.adopt_other_traffic(provider bigint) returns void
    language sql
    set search_path = pg_catalog
as $$
    update tekil.reconciliation_case c set state = 'resolved', resolved_at = clock_timestamp()
      from tekil.settlement_line l
     where c.state = 'open' and c.provider_id = provider and c.operation_id is null and l.line_id = c.line_id and l.kind <> 'entry'
       and c.kind in ('unexpected_charge', 'unexpected_refund', 'unexpected_withdrawal', 'chargeback')
       and not exists (select from tekil.case_booking b where b.case_id = c.case_id)
       and not tekil.may_be_ours(provider, l.amount_minor, l.currency, l.event_at, l.operation_ref, l.merchant_ref, l.provider_ref);
    update tekil.settlement_file f set cleared_line = 0
     where f.file_id in (select l.file_id from tekil.reconciliation_case c join tekil.settlement_line l using (line_id)
                          where c.provider_id = provider and c.operation_id is null);
$$;
revoke all on function tekil.adopt_other_traffic from public;
