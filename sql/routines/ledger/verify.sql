-- Recomputes the ledger from its entries. A check that holds returns no row.

-- Every account's available + reserved is what its entries say. A row names what does not hold.
create or replace function tekil.verify_balances() returns table (subject text, problem text)
    language sql stable
    set search_path = pg_catalog
as $$
    select 'account ' || a.account_id,
           'balance ' || a.available_minor + a.reserved_minor || ', entries say ' || coalesce(e.posted, 0)
      from tekil.account_balance a
      left join (select x.account_id, sum(x.amount_minor) as posted from tekil.ledger_entry x group by x.account_id) e
        on e.account_id = a.account_id
     where a.available_minor::numeric + a.reserved_minor
        <> case a.normal_side when 'credit' then coalesce(e.posted, 0) else -coalesce(e.posted, 0) end
$$;
grant execute on function tekil.verify_balances() to tekil_engine;

-- Every ledger transaction has entries, and they sum to zero in each currency. A row names what does not hold.
create or replace function tekil.verify_zero_sums() returns table (subject text, problem text)
    language sql stable
    set search_path = pg_catalog
as $$
    select 'transaction ' || e.transaction_id, 'sums to ' || sum(e.amount_minor) || ' ' || e.currency
      from tekil.ledger_entry e group by e.transaction_id, e.currency having sum(e.amount_minor) <> 0
    union all
    select 'transaction ' || t.transaction_id, 'has no entries'
      from tekil.ledger_transaction t
     where not exists (select from tekil.ledger_entry e where e.transaction_id = t.transaction_id)
$$;
grant execute on function tekil.verify_zero_sums() to tekil_engine;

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
    select 'case ' || case_id, 'should hold ' || coalesce(h.wanted_minor, 0) || ' of account ' || account_id || ', and holds ' || coalesce(r.minor, 0)
      from tekil.case_hold h
      full join (select k.case_id, x.account_id, sum(x.amount_minor) as minor from tekil.case_reservation k
                   join tekil.stored_reservation x on x.operation_id = k.reservation_id where x.status = 'Active' group by 1, 2) r using (case_id, account_id)
     where h.held_minor is distinct from coalesce(r.minor, 0)
        or (select c.state from tekil.reconciliation_case c where c.case_id = h.case_id) <> 'open'
        or h.held_minor < h.wanted_minor and (select b.available_minor from tekil.account_balance b where b.account_id = h.account_id) > 0
    union all
    select 'reservation ' || r.operation_id, 'is held for no ' || r.holder
      from tekil.balance_reservation r
     where case r.holder when 'payment' then not exists (select from tekil.payment p where p.operation_id = r.operation_id)
                         when 'case' then not exists (select from tekil.case_reservation k where k.reservation_id = r.operation_id)
                         when 'withdrawal' then not exists (select from tekil.withdrawal w where w.withdrawal_id = r.operation_id)
                         else not exists (select from tekil.refund f where f.refund_id = r.operation_id) end
$$;
grant execute on function tekil.verify_reservations() to tekil_engine;

-- For each currency what stands on accounts that are credited normally and on those that are debited normally: equal
-- sums, or the books do not balance.
create or replace function tekil.trial_balance() returns table (currency text, credit numeric, debit numeric)
    language sql stable
    set search_path = pg_catalog
as $$
    select a.currency,
           coalesce(sum(a.available_minor::numeric + a.reserved_minor) filter (where a.normal_side = 'credit'), 0),
           coalesce(sum(a.available_minor::numeric + a.reserved_minor) filter (where a.normal_side = 'debit'), 0)
      from tekil.account_balance a group by a.currency
$$;
grant execute on function tekil.trial_balance() to tekil_engine;
