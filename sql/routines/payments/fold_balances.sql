-- needs: payments/accept_row payments/lock_payers
-- Reserves for the payments that their accounts can cover: locks the payers in order, then runs through each one's payments in
-- arrival order over the locked balance and skips only those that do not fit. Nothing else declines.
-- A token payment is funded by its provider, so it always fits.
create or replace function tekil.fold_balances(claims tekil.accept_row[]) returns tekil.accept_row[]
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    drawn uuid[] := tekil.lock_payers(claims);
    candidate record;
    claim tekil.accept_row;
    decided tekil.accept_row[] := array(select c from unnest(claims) c where c.source <> 'account');
    current_account bigint;
    available bigint;
begin
    for candidate in -- a new statement: it sees the balances as they were locked
        select c as claim, a.account_id, a.available_minor, a.may_overdraw, a.status,
               a.posting_mode = 'sharded' as sharded
          from unnest(claims) c
          cross join lateral (select * from tekil.account x where x.account_id = c.account_id offset 0) a
         where c.source = 'account'
         order by c.account_id, c.arrival
    loop
        if current_account is distinct from candidate.account_id then
            current_account := candidate.account_id;
            available := candidate.available_minor;
        end if;
        claim := candidate.claim;
        if candidate.status <> 'open' then
            claim.decline_code := 'account_closed';
        elsif candidate.sharded then -- decided over its locked shards
            claim.decline_code := case when claim.operation_id = any (drawn) then null else 'insufficient_funds' end;
        elsif claim.amount_minor <= available or candidate.may_overdraw then
            available := available - claim.amount_minor;
        else
            claim.decline_code := 'insufficient_funds';
        end if;
        decided := decided || claim;
    end loop;
    update tekil.account a set available_minor = a.available_minor - s.amount, reserved_minor = a.reserved_minor + s.amount
      from (select d.account_id, sum(d.amount_minor)::bigint as amount
              from unnest(decided) d where d.decline_code is null and d.source = 'account' group by d.account_id) s
     cross join lateral tekil.account_row(s.account_id) r
     where a.ctid = r.row_id and a.posting_mode <> 'sharded'; -- shards were drawn from when they were locked
    return decided;
end
$$;
revoke all on function tekil.fold_balances(tekil.accept_row[]) from public;
grant execute on function tekil.fold_balances(tekil.accept_row[]) to tekil_engine;
