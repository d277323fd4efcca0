-- needs: ledger/account_balance compact/balance_reservation
-- Every account's reserved sum is that of its active reservations, and each goes with its payment's state. A row names what does not hold.
create or replace function tekil.verify_reservations() returns table (subject text, problem text)
    language sql stable
    set search_path = pg_catalog
as $$
    select 'account ' || a.account_id, 'reserved ' || a.reserved_minor || ', active reservations say ' || coalesce(r.held, 0)
      from tekil.account_balance a
      left join (select x.account_id, sum(x.amount_minor) as held from tekil.balance_reservation x
                  where x.status = 'Active' group by x.account_id) r on r.account_id = a.account_id
     where a.reserved_minor <> coalesce(r.held, 0)
    union all
    select 'payment ' || p.operation_id, p.status || ' with reservation ' || coalesce(r.status, 'missing')
      from tekil.payment p left join tekil.balance_reservation r on r.operation_id = p.operation_id
     where coalesce(r.status, 'none') <> all (case when p.source <> 'account' then array['none'] when p.status = 'Completed' then array['Finalized']
                when p.status = 'Failed' then array['Released', 'none'] else array['Active'] end)
        or r.amount_minor <> p.amount_minor or r.account_id <> p.account_id
    union all
    select 'reservation ' || r.operation_id, 'is active, and missing from tekil.active_reservation'
      from tekil.balance_reservation r
     where r.status = 'Active' and not r.is_indexed
       and not exists (select from tekil.idempotency_record k where k.operation_id = r.operation_id and k.status = 'Processing')
    union all
    select 'reservation ' || r.operation_id, 'is held for no ' || r.holder
      from tekil.balance_reservation r
     where case r.holder when 'payment' then not exists (select from tekil.payment p where p.operation_id = r.operation_id)
                         when 'withdrawal' then not exists (select from tekil.withdrawal w where w.withdrawal_id = r.operation_id)
                         else not exists (select from tekil.refund f where f.refund_id = r.operation_id) end
$$;
revoke all on function tekil.verify_reservations() from public;
grant execute on function tekil.verify_reservations() to tekil_engine;
