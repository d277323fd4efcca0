-- needs: reports/known_state bookings/case_report settlement/withdrawals/withdrawal_report withdrawals/withdrawn_minor
-- What the ledger lacks of the provider's movements for a case's withdrawal: negative if the provider has paid more. Settlement lines
-- count before responses and events, except a later decline or a further payment.
-- No row if the withdrawal must be resolved first, or the report is in another currency.
create or replace function tekil.withdrawal_movement(c tekil.reconciliation_case) returns setof tekil.movement
    language sql stable
    set search_path = pg_catalog
as $$
    with fact as (
        select r.at, r.reference, r.amount_minor, r.currency, r.case_id = c.case_id as is_own,
               -- Operators may have resolved it without a reference.
               r.reference <> (tekil.known_state(c.subject)).reference as is_other,
               case when r.facts ? 'lineId' then 'line' when r.facts ->> 'proof' in ('declined', 'refused', 'lapsed', 'unlisted') then 'denial'
                    when r.facts ->> 'answer' ~ '"status"\s*:\s*"returned"' then 'return' else 'payment' end as kind
          from tekil.case_report r where r.kind in ('withdrawal_mismatch', 'withdrawal_contradicted') and r.subject = c.subject
           -- The reports of another open case are not confirmed yet.
           and (r.case_id = c.case_id or (select o.state from tekil.reconciliation_case o where o.case_id = r.case_id) <> 'open')),
    reported as (select distinct on (f.kind, f.reference) * from fact f order by f.kind, f.reference, f.is_own desc, f.at desc)
    select 'withdrawal ' || w.withdrawal_id, 'adjustment', (tekil.withdrawn_minor(w.withdrawal_id)
               - coalesce(case when e.denied_at is not null and w.returned_at is null and l.returns = 0 and not exists (
                                    select from tekil.withdrawal_line x join tekil.settlement_file f using (file_id)
                                     where x.withdrawal_id = w.withdrawal_id and f.consequences <> 'held' and (f.imported_at > e.denied_at or e.is_unlisted))
                               then e.undenied_minor end, case when e.payments <= l.payments then l.paid_minor end, e.paid_minor, l.paid_minor,
                          case when w.status = 'Completed' or w.returned_at is not null
                                    or coalesce(e.returned_minor, l.returned_minor) is not null then w.amount_minor else 0 end)
               + coalesce(l.returned_minor, e.returned_minor,
                          case when w.returned_at is not null then least(w.amount_minor, coalesce(l.paid_minor, e.paid_minor)) else 0 end))::bigint,
           w.currency, null::uuid, w.provider_reference, null::bigint
      from tekil.withdrawal w
     cross join lateral tekil.withdrawal_report(w, null) l
     cross join lateral (
         select max(r.at) filter (where r.kind = 'denial' and r.is_own) as denied_at, c.facts ->> 'proof' = 'unlisted' as is_unlisted,
                coalesce(sum(r.amount_minor) filter (where r.kind = 'payment' and w.status = 'Completed' and r.is_other
                    and r.reference not in (select d.reference from reported d where d.kind = 'denial' and d.reference is not null)), 0)
                    -- Only a duplicate was declined.
                    + case when w.status = 'Completed' and bool_and((r.is_other and r.reference in (select x.reference from reported x where x.kind = 'payment')) is true)
                                filter (where r.kind = 'denial' and r.is_own) then w.amount_minor else 0 end as undenied_minor,
                sum(r.amount_minor) filter (where r.kind = 'return') as returned_minor,
                count(*) filter (where r.kind = 'payment' and (r.is_other or w.status = 'Failed')) + (w.status = 'Completed')::int as payments,
                -- A report under another reference is a second payment.
                sum(r.amount_minor) filter (where r.kind = 'payment')
                    + case when w.status = 'Completed' and bool_and(r.is_other) filter (where r.kind = 'payment')
                           then w.amount_minor else 0 end as paid_minor
           from reported r where r.currency = w.currency) e
     where w.withdrawal_id = c.subject and w.completed_at is not null and not exists (select from reported r where r.is_own and r.currency <> w.currency)
$$;
revoke all on function tekil.withdrawal_movement from public;
grant execute on function tekil.withdrawal_movement to tekil_engine;
