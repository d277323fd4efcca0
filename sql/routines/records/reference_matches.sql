-- needs: console/payments/payments_known_as console/people/reads_customers
-- The second stage of console.search: references that only the provider or the bank gave, and withdrawals' destinations.
create or replace function tekil.reference_matches(word text) returns table (record_id uuid, other jsonb, found_by text)
    language plpgsql stable rows 2
    set search_path = pg_catalog
    set jit = off
as $$
declare
    known constant uuid[] := array(select k.operation_id from console.payments_known_as(word) k limit 8);
begin
    return query
    (select k, null::jsonb, 'provider_reference' from unnest(known) k)
    union all
    (select w.withdrawal_id, null, 'destination' from tekil.merchant m
      cross join lateral (select x.withdrawal_id, x.created_at from tekil.withdrawal x
                           where x.merchant_id = m.merchant_id and coalesce(x.destination, '') = word limit 1000) w
      where console.reads_customers() order by w.created_at desc limit 8);
    -- Another provider may use the same reference.
    return query
    with line as materialized (
        select l.line_id, l.file_id, l.payment_id, l.withdrawal_id, l.amount_minor, l.currency, l.provider_id
          from (select c.line_id from tekil.reconciliation_case c
                union select s.line_id from tekil.settlement_proposal s
                union select d.line_id from tekil.deposit d) n
         cross join lateral (select * from tekil.settlement_line x where x.line_id = n.line_id offset 0) l
         where word in (l.provider_ref, l.original_ref, l.merchant_ref, l.other_refs ->> 'bank') and coalesce(l.payment_id <> all (known), true)),
    reported as (
        select c.* from tekil.reconciliation_case c
         where c.line_id in (select l.line_id from line l)
            or c.case_id in (select f.case_id from tekil.reconciliation_case_fact f where f.facts ->> 'providerReference' = word))
    (select c.operation_id, case when c.operation_id is null then jsonb_build_object('kind', 'case', 'record_id', c.case_id::text,
                'reference', c.kind, 'amount_minor', c.at_risk_minor, 'currency', c.currency) end, 'case'
       from reported c order by c.case_id desc limit 8)
    union all
    (select null, jsonb_build_object('kind', 'file', 'record_id', l.file_id::text, 'amount_minor', l.amount_minor, 'currency', l.currency,
                'reference', (select f.name from tekil.settlement_file f where f.file_id = l.file_id)), 'line'
       from line l where not exists (select from reported c where c.line_id = l.line_id) limit 8)
    union all
    (select null, jsonb_build_object('kind', 'payout', 'record_id', p.payout_id, 'reference', p.names[1], 'amount_minor', p.amount_minor,
                'currency', p.currency), 'reference'
       from tekil.payout p where word = any (p.names[2:]) and word <> p.names[1] limit 8);
end
$$;
revoke all on function tekil.reference_matches from public;
