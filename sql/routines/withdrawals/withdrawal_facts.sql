-- needs: bookings/case_report bookings/is_denial
-- The reports in a withdrawal's cases that are in its currency. With `of_case`, those of other open cases are left out, because nobody has
-- confirmed them. A higher rank was confirmed later. Kinds: line | denial | unlisted (its file was voided) | return | payment.
create or replace function tekil.withdrawal_facts(w tekil.withdrawal, of_case bigint)
    returns table (kind text, reference text, amount_minor bigint, at timestamptz, confirmed_at timestamptz, rank bigint)
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    return query
    select case when r.facts ? 'lineId' then 'line' when tekil.is_denial(r.facts) then 'denial' when r.facts ->> 'proof' = 'unlisted' then 'unlisted'
                when r.facts ->> 'answer' ~ '"status"\s*:\s*"returned"' then 'return' else 'payment' end,
           r.reference, r.amount_minor, r.at, c.resolved_at, row_number() over (order by c.resolved_at nulls last, r.at, r.truth)
      from tekil.case_report r join tekil.reconciliation_case c using (case_id)
     where r.kind in ('withdrawal_mismatch', 'withdrawal_contradicted') and r.subject = w.withdrawal_id and r.currency = w.currency
       and (c.state <> 'open' or c.case_id = coalesce(of_case, c.case_id));
end
$$;
revoke all on function tekil.withdrawal_facts from public;
