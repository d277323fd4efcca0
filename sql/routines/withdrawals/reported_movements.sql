-- needs: bookings/case_report settlement/withdrawals/withdrawal_report
-- How often the provider has paid a withdrawal and returned it, by lines and by the reports in its cases.
create or replace function tekil.reported_movements(w tekil.withdrawal, with_file bigint, out payments bigint, out returns bigint)
    language sql stable security definer
    set search_path = pg_catalog
as $$
    select greatest(l.payments, (w.status = 'Completed')::int + e.other_payments), greatest(l.returns, e.returns)
      from tekil.withdrawal_report(w, with_file) l,
           (select count(distinct r.reference) filter (where r.kind = 'withdrawal_contradicted' and r.facts ->> 'proof' = 'paid'
                       and (w.status <> 'Completed' or r.reference <> w.provider_reference)) as other_payments,
                   count(distinct coalesce(r.reference, '')) filter (where r.facts ->> 'answer' ~ '"status"\s*:\s*"returned"') as returns
              from tekil.case_report r where r.kind in ('withdrawal_mismatch', 'withdrawal_contradicted') and r.subject = w.withdrawal_id) e
$$;
revoke all on function tekil.reported_movements from public;
grant execute on function tekil.reported_movements to tekil_engine;
