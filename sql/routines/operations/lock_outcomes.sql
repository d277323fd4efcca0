-- needs: operations/finish_row stages/lacks_page
-- Locks the records in key order, and returns the outcomes that count: those of the lease holder, and a provider's capture or
-- decline from anyone, because no other engine can learn better. States that need the attempts are left to tekil.decide_states.
-- Anyone may also say that a checkout's page is overdue.
create or replace function tekil.lock_outcomes(operation_ids uuid[], lease_epochs bigint[], attempts int[], outcomes text[],
    references_ text[], codes text[], http_statuses int[], asked boolean[]) returns tekil.finish_row[]
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    held tekil.finish_row[];
begin
    select array_agg(row (l.arrival, l.operation_id, l.kind, l.merchant_id, l.idempotency_key, l.amount_minor, l.currency, l.attempt,
               l.outcome, l.reference, l.code, l.http_status, l.asked, l.current_epoch <> l.lease_epoch, l.status,
               case when l.outcome in ('captured', 'authorized', 'awaiting') then 'Completed'
                    when l.outcome in ('declined', 'refused', 'lapsed', 'returned') then 'Failed' end,
               null)::tekil.finish_row)
      into held
      from (select i.*, r.kind, r.merchant_id, r.idempotency_key, r.amount_minor, r.currency, r.status, r.lease_epoch as current_epoch
              from unnest(operation_ids, lease_epochs, attempts, outcomes, references_, codes, http_statuses, asked)
                   with ordinality as i (operation_id, lease_epoch, attempt, outcome, reference, code, http_status, asked, arrival)
              join tekil.idempotency_record r on r.operation_id = i.operation_id
             order by r.merchant_id, r.idempotency_key for no key update of r) l
     where l.status in ('Processing', 'Unknown')
       and case when l.outcome in ('authorized', 'awaiting', 'lapsed') then l.kind in ('authorization', 'checkout')
                when (l.outcome, l.code) = ('left', 'no_page') then tekil.lacks_page(l.operation_id)
                else l.current_epoch = l.lease_epoch or l.outcome in ('captured', 'declined', 'returned') end;
    return coalesce(held, '{}');
end
$$;
revoke all on function tekil.lock_outcomes from public;
grant execute on function tekil.lock_outcomes to tekil_engine;
