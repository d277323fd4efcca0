-- needs: settlement/withdrawals/name_withdrawals
-- A file may have listed these withdrawals before their provider reference was known here. Names those lines now.
create or replace function tekil.name_late_withdrawals(ids uuid[]) returns void
    language sql
    set search_path = pg_catalog
as $$
    select tekil.name_withdrawals(array_agg(distinct l.line_id))
      from tekil.withdrawal w
     cross join lateral (
         select p.line_id from tekil.payout p where p.names[1] = w.provider_reference and p.provider_id = w.provider_id
         union all
         select x.line_id from tekil.payout p join tekil.payout_failure x using (payout_id)
          where p.names[1] = w.provider_reference and p.provider_id = w.provider_id
         union all
         select x.line_id from tekil.settlement_line x
          where x.provider_id = w.provider_id and x.provider_ref = w.provider_reference and x.withdrawal_id is null
            and x.kind in ('withdrawal', 'withdrawal_return')
            and not exists (select from tekil.case_booking b where b.reference = x.provider_ref and b.provider_id = x.provider_id)) l
     where w.withdrawal_id = any (ids) having count(l.line_id) > 0
$$;
revoke all on function tekil.name_late_withdrawals from public;
