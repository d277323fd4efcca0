-- needs: disputes/reported_disputes disputes/dispute_differences disputes/charged_back
-- Dispute records equal their evidence, what they took is posted once, and refunds are limited by it. A payment with pending
-- settlement lines is not judged yet. A row names a problem.
create or replace function tekil.verify_disputes() returns table (subject text, problem text)
    language sql stable rows 1
    set search_path = pg_catalog
    set jit = off
as $$
    with disputed as materialized (
        select p as paid from tekil.payment p
         where p.operation_id in (select d.operation_id from tekil.dispute d
                                  union select r.operation_id from tekil.dispute_report r
                                  union select l.payment_id from tekil.settlement_line l where l.kind = 'chargeback'
                                  union select x.operation_id from tekil.payment x where x.charged_back_minor <> 0)
           and not exists (select from tekil.settlement_consequence c where c.payment_id = p.operation_id and c.state = 'pending')
           and not exists (select from tekil.dispute d where d.operation_id = p.operation_id and d.is_waiting))
    select 'payment ' || (x.paid).operation_id, w.problem
      from disputed x
     cross join lateral (
           select 'has dispute records that differ from its reports and lines'
            where array(select (d.status, d.taken_minor, d.currency, d.fee_minor)::text from tekil.reported_disputes(x.paid) d order by 1)
               <> array(select (d.status, d.taken_minor, d.currency, d.fee_minor)::text from tekil.dispute d
                         where d.operation_id = (x.paid).operation_id and d.status <> 'voided' order by 1)
           union all
           select 'lacks postings of ' || d.amount_minor || ' and a fee of ' || d.fee_minor || ' for dispute ' || d.dispute_id
             from tekil.dispute_differences(x.paid) d where d.amount_minor <> 0 or d.fee_minor <> 0
           union all
           select 'has ' || (x.paid).charged_back_minor || ' charged back, but its disputes sum to ' || tekil.charged_back(x.paid)
            where (x.paid).charged_back_minor <> tekil.charged_back(x.paid)) w (problem)
$$;
revoke all on function tekil.verify_disputes() from public;
grant execute on function tekil.verify_disputes() to tekil_engine;
