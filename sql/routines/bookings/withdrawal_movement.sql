-- needs: bookings/case_report withdrawals/reported_withdrawal withdrawals/withdrawn_minor
-- What the ledger lacks of the provider's movements for a case's withdrawal: negative if the provider has paid more.
-- No row if the withdrawal must be resolved first, or a report is in another currency.
create or replace function tekil.withdrawal_movement(c tekil.reconciliation_case) returns setof tekil.movement
    language sql stable
    set search_path = pg_catalog
as $$
    select 'withdrawal ' || w.withdrawal_id, 'adjustment', tekil.withdrawn_minor(w.withdrawal_id) - (tekil.reported_withdrawal(w, c.case_id, null)).net_minor,
           w.currency, null::uuid, w.provider_reference, null::bigint
      from tekil.withdrawal w
     where w.withdrawal_id = c.subject and w.completed_at is not null
       and not exists (select from tekil.case_report r where r.case_id = c.case_id and r.currency <> w.currency)
$$;
revoke all on function tekil.withdrawal_movement from public;
grant execute on function tekil.withdrawal_movement to tekil_engine;
