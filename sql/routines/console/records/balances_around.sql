-- needs: console/version ledger/account_balance ledger/account_changes
-- The available and reserved money of an operation's account just before its reservation, just after it, and after its end, counted back
-- from the account's balance. No rows if it reserved nothing, or if the account has had more than 5,000 entries since.
create function console.balances_around(id uuid)
    returns table (place int, moment text, available_minor bigint, reserved_minor bigint)
    language plpgsql stable security definer rows 3
    set search_path = pg_catalog
    set enable_seqscan = off
    set jit = off
as $$
declare
    held record;
    just_before timestamptz;
begin
    select r.account_id, r.created_at, r.ended_at into held from tekil.balance_reservation r where r.operation_id = id;
    just_before := held.created_at - interval '1 microsecond';
    if not found or exists (select from tekil.ledger_entry e
                             where e.account_id = held.account_id and e.posted_at > just_before offset 5000) then
        return;
    end if;
    return query
    with change as materialized (select * from tekil.account_changes(held.account_id, just_before))
    select m.place, m.moment, (b.available_minor - later.available)::bigint, (b.reserved_minor - later.reserved)::bigint
      from (select * from tekil.account_balance x where x.account_id = held.account_id offset 0) b
     cross join (values (1, 'before', just_before), (2, 'during', held.created_at), (3, 'after', held.ended_at)) m (place, moment, at)
     cross join lateral (select coalesce(sum(c.posted - c.reserved), 0) as available, coalesce(sum(c.reserved), 0) as reserved
                           from change c where c.at > m.at) later
     where m.at is not null;
end
$$;
revoke all on function console.balances_around(uuid) from public;
grant execute on function console.balances_around(uuid) to tekil_support, tekil_auditor, tekil_admin;
