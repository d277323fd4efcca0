-- needs: compact/provider_attempt compact/balance_reservation
-- Stores the derived rows of those payments that are compact and have this status, so that they can be changed. Readers see no
-- difference. Every way out of Processing but tekil.complete_charges begins with this.
create or replace function tekil.expand_payments(operation_ids uuid[], of_status text default 'Processing') returns void
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    compact constant uuid[] := array(
        select p.operation_id from tekil.payment p
         where p.operation_id = any (operation_ids) and p.is_compact and p.status = of_status order by p.operation_id for no key update);
begin
    if cardinality(compact) = 0 then
        return;
    end if;
    with attempts as (
        insert into tekil.stored_attempt (operation_id, attempt, provider_id, lease_epoch, instance_id, send_before, state, http_status,
            answer_body, started_at, ended_at, provider_version, start_event, end_event)
        select a.operation_id, a.attempt, a.provider_id, a.lease_epoch, a.instance_id, a.send_before, a.state, a.http_status,
               a.answer_body, a.started_at, a.ended_at, a.provider_version, a.start_event, a.end_event
          from tekil.provider_attempt a where a.operation_id = any (compact) and a.is_derived),
    reservations as (
        insert into tekil.stored_reservation (operation_id, account_id, amount_minor, currency, status, created_at, expires_at, ended_at,
            is_indexed)
        select r.operation_id, r.account_id, r.amount_minor, r.currency, r.status, r.created_at, r.expires_at, r.ended_at, r.is_indexed
          from tekil.balance_reservation r where r.operation_id = any (compact) and r.is_derived)
    update tekil.payment p set is_compact = false, http_status = null, provider_version = null, send_before = null, start_event = null,
           end_event = null
     where p.operation_id = any (compact);
    if of_status = 'Completed' then
        insert into tekil.payment_state_change (operation_id, version, from_status, to_status, cause, instance_id, at)
        select p.operation_id, 2, 'Processing', 'Completed', 'captured', p.accepted_by, p.completed_at
          from tekil.payment p where p.operation_id = any (compact);
    end if;
end
$$;
revoke all on function tekil.expand_payments from public;
grant execute on function tekil.expand_payments to tekil_engine;
