-- Whether these disputes of a payment are posted without an approval. Otherwise operators book them from a chargeback case:
-- the payment is from an account, is not Completed, has a second charge or a booked chargeback or decline, or only events and entries
-- claim more than it charged.
create or replace function tekil.posts_disputes(paid tekil.payment, disputes tekil.dispute[]) returns boolean
    language sql stable
    set search_path = pg_catalog
as $$
    select (paid).source <> 'account' and (paid).status = 'Completed'
       and not exists (select from tekil.reconciliation_case_fact f
                        where f.kind = 'duplicate_charge' and f.subject = (paid).operation_id and not f.is_voided)
       and not exists (select from tekil.case_booking b where b.operation_id = (paid).operation_id and (b.kind = 'chargeback' or b.movement like 'decline %'))
       and not exists (select from tekil.case_booking b join tekil.reconciliation_case c using (case_id), unnest(disputes) d
                        where b.provider_id = (paid).provider_id and b.kind = 'chargeback' and c.line_id = any (d.line_ids))
       and (select sum(d.taken_minor) > coalesce((paid).captured_minor, (paid).amount_minor) and bool_or(d.taken_minor > 0 and d.line_ids = '{}')
              from unnest(disputes) d where d.currency = (paid).currency) is not true
$$;
revoke all on function tekil.posts_disputes(tekil.payment, tekil.dispute[]) from public;
grant execute on function tekil.posts_disputes(tekil.payment, tekil.dispute[]) to tekil_engine;
